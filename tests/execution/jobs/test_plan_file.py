"""What workers and later runs read of a plan is what was measured."""

import json
from dataclasses import asdict

from vidinpaint.execution.jobs.plan_file import known_values, read_values
from vidinpaint.masks.fit import MaskFit


def test_every_field_of_the_fit_of_masks_is_kept() -> None:
    unusual = {bool: True, int: 3, tuple: ((2, 4), (7, 8))}
    for name, default in asdict(MaskFit()).items():
        value = (MaskFit(), MaskFit(rim=2, held=((1, 3),))) if name == "groups" else unusual[type(default)]
        values = {"mask_fit": MaskFit(**{name: value})}
        assert read_values(json.loads(json.dumps(known_values(values)))) == values
