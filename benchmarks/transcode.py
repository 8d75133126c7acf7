"""What `speed.py` compares with: a plain transcode, or one that inpaints a box in each frame by OpenCV's Telea.

    python benchmarks/transcode.py SOURCE TARGET [--telea X,Y,WIDTH,HEIGHT]

It imports only what it needs: loading vidinpaint would add a second to its time, and flatter every ratio.
"""

import argparse

import av

ENCODER = {"crf": "16", "preset": "medium"}  # of libx264; vidinpaint itself takes the preset "faster"


def transcode(source: str, target: str, box: str = "") -> None:
    """Without audio; box: to inpaint. Default: none."""
    with av.open(source) as reader, av.open(target, "w") as writer:
        video = reader.streams.video[0]
        video.thread_type = "AUTO"
        stream = writer.add_stream("libx264", rate=video.average_rate, options=dict(ENCODER))
        stream.width, stream.height, stream.pix_fmt = video.width, video.height, "yuv420p"
        stream.time_base = video.time_base
        for frame in reader.decode(video):
            frame.pict_type = av.video.frame.PictureType.NONE
            writer.mux(stream.encode(inpainted(frame, box) if box else frame))
        writer.mux(stream.encode(None))


def inpainted(frame: av.VideoFrame, box: str) -> av.VideoFrame:
    import cv2
    import numpy as np

    x, y, width, height = map(int, box.split(","))
    mask = np.zeros((frame.height, frame.width), np.uint8)
    mask[y : y + height, x : x + width] = 1
    pixels = cv2.inpaint(frame.to_ndarray(format="rgb24"), mask, 3, cv2.INPAINT_TELEA)
    result = av.VideoFrame.from_ndarray(pixels, format="rgb24")
    result.pts, result.time_base = frame.pts, frame.time_base
    return result


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("source")
    parser.add_argument("target")
    parser.add_argument("--telea", default="")
    options = parser.parse_args()
    transcode(options.source, options.target, options.telea)
