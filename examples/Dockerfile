# An image for the nodes of a cluster; docs/guides/cluster.md says how to build it.
FROM python:3.12-slim
# KubeRay asks by wget whether a node is healthy.
RUN apt-get update && apt-get install --yes --no-install-recommends wget && rm -rf /var/lib/apt/lists/*
COPY vidinpaint-*.whl /tmp/
RUN pip install --no-cache-dir "$(echo /tmp/vidinpaint-*.whl)[ray,s3]" && rm /tmp/*.whl
RUN vidinpaint warm-up
