"""The files for clusters that the guide shows, as far as they can be checked without a cluster."""

import json
import os
import shlex
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import pytest

from tests.docs.blocks import blocks
from tests.interruptible import posix_only
from vidinpaint.cli.batch import command
from vidinpaint.execution.batch.batch_run import rows_of
from vidinpaint.execution.storage.folder import open_folder
from vidinpaint.execution.storage.places import split

GUIDE = Path(__file__).parents[2] / "docs" / "guides" / "cluster.md"
EXAMPLES = [path.read_text(encoding="utf-8") for path in sorted(GUIDE.parents[2].glob("examples/*.sh"))]
SSH = """#!/bin/bash
echo "$*" >> "$HOME/commands"
case "$*" in *"command -v docker"*) echo docker ;; *"printenv HOME"*) echo /root ;; *Config.Env*) echo "[]" ;; esac
"""
"""Stands in for ssh and rsync, and answers what Ray asks a machine."""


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


@pytest.mark.slow
@posix_only
def test_ray_up_starts_a_head_and_ray_down_ends_it(
    bucket: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The server of the bucket imitates EC2 and IAM, too."""
    pytest.importorskip("ray")
    import boto3
    from moto.iam import iam_backends

    (tmp_path / "cluster.yaml").write_text(next(text for text in recipes("yaml") if "cluster_name" in text))
    for name in ("ssh", "rsync"):
        (tmp_path / name).write_text(SSH)
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("MOTO_IAM_LOAD_MANAGED_POLICIES", "true")
    iam_backends.clear()  # they read that when they are made
    own = {"HOME": str(tmp_path), "PATH": f"{tmp_path}:{os.environ['PATH']}", "RAY_USAGE_STATS_ENABLED": "0"}

    def states_after(*words: str) -> list[str]:
        ray = [sys.executable, "-m", "ray.scripts.scripts", *words, "cluster.yaml", "--yes"]
        subprocess.run(ray, cwd=tmp_path, env=os.environ | own, check=True, timeout=300)
        made = boto3.client("ec2", region_name="eu-central-1").describe_instances()["Reservations"]
        return [machine["State"]["Name"] for group in made for machine in group["Instances"]]

    assert states_after("up", "--no-config-cache") == ["running"]
    assert all(part in (tmp_path / "commands").read_text() for part in ("auth_token", "docker run", "ray start --head"))
    assert states_after("down") == ["terminated"]


def test_the_command_of_the_ray_job_can_read_its_list(bucket: str) -> None:
    yaml = pytest.importorskip("yaml")
    (job,) = (file for file in map(yaml.safe_load, recipes("yaml")) if file.get("kind") == "RayJob")
    _, _, *arguments = shlex.split(job["spec"]["entrypoint"].replace("s3://bucket", bucket))
    clips = command.make_context("batch", arguments).params["clips"]
    folder, name = split(clips)
    open_folder(folder).put_text('{"clip": "one.mp4"}', name)
    assert [row.values for row in rows_of(clips)] == [{"clip": "one.mp4"}]


@pytest.mark.parametrize("script", [*recipes("bash"), *EXAMPLES], ids=lambda script: script.splitlines()[0][:30])
def test_scripts_are_valid_bash(script: str) -> None:
    checked = subprocess.run(["bash", "-n"], input=script, capture_output=True, text=True, check=False)
    assert not checked.stderr
