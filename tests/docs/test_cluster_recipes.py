"""The files for clusters that the guide shows, as far as they can be checked without a cluster."""

import json
import subprocess
from importlib.util import find_spec
from pathlib import Path

import pytest

from tests.docs.blocks import blocks

GUIDE = Path(__file__).parents[2] / "docs" / "guides" / "cluster.md"
EXAMPLES = [path.read_text(encoding="utf-8") for path in sorted(GUIDE.parents[2].glob("examples/*.sh"))]


def recipes(language: str) -> list[str]:
    return [block.text for block in blocks(GUIDE.read_text(encoding="utf-8")) if block.language == language]


def test_the_file_for_ray_up_follows_the_schema_of_ray() -> None:
    ray = find_spec("ray")
    if ray is None or ray.origin is None:
        pytest.skip("Ray is not installed")
    import jsonschema  # both come with Ray
    import yaml

    schema = json.loads((Path(ray.origin).parent / "autoscaler" / "ray-schema.json").read_text())
    (cluster,) = (file for file in map(yaml.safe_load, recipes("yaml")) if "cluster_name" in file)
    jsonschema.validate(cluster, schema)
    assert cluster["head_node_type"] in cluster["available_node_types"]


@pytest.mark.parametrize("script", [*recipes("bash"), *EXAMPLES], ids=lambda script: script.splitlines()[0][:30])
def test_scripts_are_valid_bash(script: str) -> None:
    checked = subprocess.run(["bash", "-n"], input=script, capture_output=True, text=True, check=False)
    assert not checked.stderr
