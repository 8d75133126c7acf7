"""The committed sample clips are complete and small; clip and truth differ under the masks only."""

from pathlib import Path

import av
import cv2
import numpy as np
import pytest

FOLDER = Path(__file__).parents[1] / "sample_videos"
SIZE = (270, 480)
FRAMES = {"garden": (66, 30), "flight": (60, 25), "lake": (60, 24), "chase": (40, 30), "tripod": (24, 30)}
NAMES = sorted(FRAMES)


def read_frames(path):
    with av.open(str(path)) as container:
        return np.stack([frame.to_ndarray(format="rgb24") for frame in container.decode(video=0)])


def luma_psnr(first, second, where=...):
    """dB, over luma only: 4:2:0 loses colour detail in every encode."""
    lumas = (np.stack([cv2.cvtColor(picture, cv2.COLOR_RGB2GRAY) for picture in clip]) for clip in (first, second))
    error = np.square(np.subtract(*lumas, dtype=np.float32))[where].mean()
    return 10 * np.log10(255**2 / error)


def read_masks(name, count):
    if name == "garden":
        files = sorted((FOLDER / "garden_mask").glob("*.png"))
        masks = np.stack([cv2.imread(str(file), cv2.IMREAD_GRAYSCALE) for file in files])
    elif (image := FOLDER / f"{name}_mask.png").exists():
        masks = np.repeat(cv2.imread(str(image), cv2.IMREAD_GRAYSCALE)[None], count, 0)
    else:
        masks = read_frames(FOLDER / f"{name}_mask.mp4")[..., 0]
    assert set(np.unique(masks)) <= {0, 255}
    return masks > 127


@pytest.fixture(scope="module", params=NAMES)
def sample(request):
    clip, truth = (read_frames(FOLDER / f"{request.param}{ending}.mp4") for ending in ("", "_truth"))
    return request.param, clip, truth, read_masks(request.param, len(clip))


def test_sizes_and_counts_match(sample):
    name, clip, truth, masks = sample
    assert clip.shape == truth.shape == (FRAMES[name][0], *SIZE, 3)
    assert masks.shape == clip.shape[:3]


@pytest.mark.parametrize("name", NAMES)
def test_rate_and_colour_are_tagged(name):
    for path in (FOLDER / f"{name}.mp4", FOLDER / f"{name}_truth.mp4"):
        with av.open(str(path)) as container:
            video = container.streams.video[0]
            assert (video.average_rate, video.codec_context.name, video.pix_fmt) == (FRAMES[name][1], "h264", "yuv420p")
            codec = video.codec_context
            assert (int(codec.colorspace), int(codec.color_range)) == (1, 1)  # BT.709, limited


def test_mask_video_has_the_clips_time_stamps():
    def stamps(path):
        with av.open(str(path)) as container:
            return [frame.time for frame in container.decode(video=0)]

    assert stamps(FOLDER / "lake_mask.mp4") == stamps(FOLDER / "lake.mp4")


def test_clip_is_the_truth_outside_the_masks(sample):
    """Two encodes of the same grain: chroma blocks and the deblocking filter extend a few pixels beyond the masks."""
    _, clip, truth, masks = sample
    kernel = np.ones((17, 17), np.uint8)
    outside = ~np.stack([cv2.dilate(mask.astype(np.uint8), kernel) > 0 for mask in masks])
    assert luma_psnr(clip, truth, outside) > 34


def test_masks_cover_the_changes_and_a_small_part_of_the_frame(sample):
    name, clip, truth, masks = sample
    assert 0.005 < masks.mean() < 0.12
    inside = np.abs(clip.astype(np.int16) - truth)[masks].mean()
    outside = np.abs(clip.astype(np.int16) - truth)[~masks].mean()
    assert inside > 6 * outside, name


def test_subtitles_change_and_disappear():
    masks = read_masks("lake", 60)
    assert not masks[0].any()
    assert not masks[59].any()
    assert masks[10].any()
    assert (masks[10] != masks[40]).any()


def test_motion_in_every_clip_but_the_one_on_a_tripod(sample):
    name, _, truth, _ = sample
    changes = [np.abs(truth[t].astype(np.int16) - truth[t - 1]).mean() for t in range(1, len(truth), 7)]
    assert all(change > 0.5 for change in changes) == (name != "tripod")


def test_flight_has_audio():
    with av.open(str(FOLDER / "flight.mp4")) as container:
        audio, video = container.streams.audio[0], container.streams.video[0]
        assert (audio.codec_context.name, audio.rate, audio.channels) == ("aac", 48_000, 2)
        assert abs(float(audio.duration * audio.time_base) - float(video.duration * video.time_base)) < 0.1
        sound = np.concatenate([block.to_ndarray() for block in container.decode(audio=0)], axis=1)
    assert 0.02 < np.sqrt((sound**2).mean()) < 0.5
    assert np.abs(sound).max() <= 1


def test_all_media_are_smaller_than_3_megabytes():
    media = [file for file in FOLDER.rglob("*") if file.suffix in {".mp4", ".png"}]
    assert sum(file.stat().st_size for file in media) < 3_000_000
