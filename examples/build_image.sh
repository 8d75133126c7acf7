#!/usr/bin/env bash
# Builds the image for the nodes of a cluster from this checkout:  examples/build_image.sh [TAG]
# BUILDER is docker, podman or buildah. Default: docker.
set -euo pipefail

root=$(cd "$(dirname "$0")/.." && pwd)
context=$(mktemp -d)  # holds one wheel and nothing else: none of an older version, and no clips
trap 'rm -rf "$context"' EXIT

"${PYTHON:-python3}" -m pip wheel --no-deps --wheel-dir "$context" "$root"
"${BUILDER:-docker}" build --file "$root/examples/Dockerfile" --tag "${1:-vidinpaint}" "$context"
