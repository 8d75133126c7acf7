# An image for the nodes of a cluster; build_image.sh builds it.
FROM python:3.12-slim
# KubeRay asks by wget whether a node is healthy; `ray up` copies files by rsync, and its head starts nodes by ssh.
RUN apt-get update && apt-get install --yes --no-install-recommends wget rsync openssh-client \
    && rm -rf /var/lib/apt/lists/*
COPY vidinpaint-*.whl /tmp/
# `ray up` would add the newest boto3 to the head, which need not fit s3fs.
RUN pip install --no-cache-dir "$(echo /tmp/vidinpaint-*.whl)[ray,s3]" boto3 && rm /tmp/*.whl
RUN vidinpaint warm-up
