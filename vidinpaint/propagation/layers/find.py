"""`find_layers`: the things of which a mask hides so much that optical flow would lose them.

Flow is continued under a mask from its border. Who is mostly behind it is torn or vanishes, and bits of her stay in the
background. As a layer she is followed as a whole, taken out before the background is completed, and drawn afterwards.
Sources: Wang and Adelson 1994, Representing Moving Images with Layers; Patwardhan, Sapiro, Bertalmio 2007, Video
Inpainting Under Constrained Camera Motion.
"""

from collections.abc import Iterator
from itertools import chain

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.affine import mapped, values_at
from vidinpaint.numerics.threads import in_threads, one_opencv_thread
from vidinpaint.propagation.layers.following import Track, follow
from vidinpaint.propagation.layers.layer import Layer
from vidinpaint.propagation.layers.outline import outline_of
from vidinpaint.propagation.layers.path import path_of
from vidinpaint.propagation.layers.plausibility import MIN_MATCHES, is_sound, is_whole, passes_behind, stands, travels
from vidinpaint.propagation.layers.scene import Scene
from vidinpaint.propagation.layers.sightings import sightings
from vidinpaint.propagation.layers.silhouettes import silhouettes_of

MOST_WASTED = 2.0  # matches that lead to no layer, per frame of the scene: restless scenes have no end of sightings
SAME = 0.4  # share of the points of a thing that lie on another


def find_layers(scene: Scene) -> list[Layer]:
    """From the back to the front: the larger of two is taken for the nearer."""
    with one_opencv_thread():
        return sorted(_layers(scene), key=lambda layer: np.count_nonzero(layer.outer))


def _layers(scene: Scene) -> Iterator[Layer]:
    found = chain(*in_threads(lambda t: sightings(scene, t), scene.searched))
    (tried, taken), wasted = np.zeros((2, *scene.masks.shape), bool), 0
    for sighting in sorted(found, key=lambda one: -one.worth):
        if wasted > MOST_WASTED * len(scene):
            return
        if values_at(tried[sighting.frame] | taken[sighting.frame], sighting.points).mean() > SAME:
            continue
        track = follow(scene, sighting)
        is_new = np.mean([track.share_in(taken[t], match.pose) for t, match in track.matches.items()]) <= SAME
        if is_new and (layer := _layer(track, scene)):
            for t in layer.frames:
                taken[t] |= layer.region(t, Box(0, 0, *taken.shape[:0:-1]))
            yield layer
        else:
            wasted += max(len(track.matches), MIN_MATCHES)
            _mark(track, tried)


def _mark(track: Track, tried: np.ndarray) -> None:
    """In bool (T, H, W), unless another sighting of the thing may do better."""
    for t, match in track.matches.items() if is_sound(track) else ():
        hull = cv2.convexHull(mapped(match.pose, track.points).astype(np.int32))
        cv2.fillConvexPoly(tried[t].view(np.uint8), hull, 1)


def _layer(track: Track, scene: Scene) -> Layer | None:
    """The quick questions come first."""
    if not (is_sound(track) and passes_behind(track, scene)) or stands(path_of(track, scene, rough=True)):
        return None
    path = path_of(track, scene)
    if not (travels(path, scene) and (outline := outline_of(track, path, scene))):
        return None
    silhouettes = silhouettes_of(outline, path, scene)
    if not is_whole(silhouettes, outline, path, scene):
        return None
    is_source = np.isin(path.frames, list(track.matches))[:, None, None]
    return Layer(path.frames, outline.poses, outline.outer, silhouettes.shapes, silhouettes.visible & is_source)
