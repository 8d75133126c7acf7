"""The scripts in sample_videos render the committed clips. `make samples` runs this: the scenes take a minute."""

import pytest

from tests.test_sample_videos import FOLDER, FRAMES, luma_psnr, read_frames, read_masks


@pytest.mark.parametrize("name", ["flight", "garden", "lake"])  # chase and tripod are other views of the garden
def test_the_script_renders_the_committed_frames(name, monkeypatch):
    """One frame, rendered again with grain, equals the committed one except for the encoder's loss.

    Frames with letters are not compared: OpenCV 4 and 5 draw them in different typefaces.
    """
    monkeypatch.syspath_prepend(str(FOLDER))
    import make_samples

    index = 20
    frame = make_samples.add_grain(make_samples.SAMPLES[name].scene().frame(index), index)
    compared = {"": frame.clip, "_truth": frame.truth} if name == "garden" else {"_truth": frame.truth}
    for ending, rendered in compared.items():
        committed = read_frames(FOLDER / f"{name}{ending}.mp4")[index]
        assert luma_psnr(rendered[None], committed[None]) > 33
    if name == "garden":
        assert (frame.mask != read_masks(name, FRAMES[name][0])[index]).mean() < 1e-4
