# One image, several commands: `python -m gateway`, `python -m services.cases`, `python -m chassis.relay cases`,
# `python -m chassis.migrate`, `onehall`. `make pin` pins the base by digest.
ARG BASE=python:3.14-slim-trixie

FROM ${BASE} AS system
# The root of a mirror that has debian/ and debian-security/
ARG APT_MIRROR=
RUN test -z "$APT_MIRROR" \
    || sed -E -i "s|^URIs: [a-z]+://[^/]+|URIs: ${APT_MIRROR%/}|" /etc/apt/sources.list.d/debian.sources


FROM system AS start
# Old Docker refuses the system call clone3, and pip would only say "can't start new thread"
RUN python -c 'import threading; threading.Thread().start()' \
    || { echo 'error: no thread can start. Docker 20.10.10 or later is needed' >&2; exit 1; }
# Package mirrors. pip and npm read these variables, and ignore empty ones. Only BuildKit passes an ARG on to later
# stages, so they become ENV. The last stage does not begin here, and so does not keep them
ARG PIP_INDEX_URL=
ARG PIP_TRUSTED_HOST=
ARG NPM_CONFIG_REGISTRY=
ENV PIP_INDEX_URL=$PIP_INDEX_URL \
    PIP_TRUSTED_HOST=$PIP_TRUSTED_HOST \
    NPM_CONFIG_REGISTRY=$NPM_CONFIG_REGISTRY \
    PIP_DISABLE_PIP_VERSION_CHECK=1 \
    PIP_NO_CACHE_DIR=1 \
    PIP_ROOT_USER_ACTION=ignore \
    PYTHONUNBUFFERED=1


# The locked requirements, from wheels only: nothing is compiled, so nothing here needs a compiler
FROM start AS environment
COPY requirements/production.lock ./
RUN python -m venv /opt/onehall \
    && /opt/onehall/bin/python -m pip install --require-hashes --no-deps --only-binary=:all: -r production.lock


# Builds the project's wheel, which contains the page styles and the fonts of documents. Node.js makes both, and
# comes from a Python package. Of the development requirements, only setuptools is needed
FROM environment AS wheel
WORKDIR /build
COPY requirements/development.lock deploy/setup/node.lock ./
RUN sed -n '/^setuptools==/,/[^\\]$/p' development.lock > build.lock \
    && /opt/onehall/bin/python -m pip install --require-hashes --no-deps --only-binary=:all: -r build.lock -r node.lock
COPY . .
RUN /opt/onehall/bin/python -m pip wheel --no-deps --no-build-isolation --wheel-dir /wheels .


FROM environment AS installed
RUN apt-get update && apt-get install --yes --no-install-recommends binutils
COPY deploy/image/slim.sh ./
RUN sh slim.sh /opt/onehall
COPY --from=wheel /wheels /wheels
RUN /opt/onehall/bin/python -m pip install --no-deps --no-index /wheels/*.whl \
    && /opt/onehall/bin/python -m pip uninstall --yes pip setuptools
# Fills the cache of parsed and derived texts, which a container cannot write
RUN /opt/onehall/bin/python -c 'from gateway.i18n import load_catalogues; load_catalogues()'


FROM system
# The base has no compiled standard library, and a container cannot write one. Each process and each health check would
# compile it again
RUN python -m compileall -q -x '/(site-packages|idlelib|test|tkinter|turtledemo)/' \
    "$(python -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')"
# The wheel has recorded the commit of the checkout. `--build-arg COMMIT=$(git rev-parse HEAD)` also puts it into the
# label, and names it where the sources are no checkout
ARG COMMIT=
LABEL org.opencontainers.image.title="OneHall" \
      org.opencontainers.image.description="One login, one case history, one event bus for public services" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="2.0.0" \
      org.opencontainers.image.revision="$COMMIT"
ENV ONEHALL_COMMIT=$COMMIT \
    PATH=/opt/onehall/bin:$PATH \
    PYTHONDONTWRITEBYTECODE=1 \
    PYTHONNODEBUGRANGES=1 \
    PYTHONUNBUFFERED=1
# libheif decodes HEIC photos, in a sandbox that libseccomp sets up. Debian 13 has its current release, and the encoder
# x265 (GPL) is only recommended there
RUN apt-get update \
    && apt-get install --yes --no-install-recommends libheif1 libde265-0 libseccomp2 \
    && rm -rf /var/lib/apt/lists/*
COPY --from=installed /opt/onehall /opt/onehall
# fails if the mirror lacks Debian's security updates
RUN python -m chassis.util.libheif
# a volume that is mounted here belongs to the process, which keeps no files elsewhere
RUN install -d -o 10001 -g 10001 -m 0700 /files
# A number, so that Kubernetes can verify `runAsNonRoot`. The root file system may be read-only
USER 10001:10001
WORKDIR /tmp
# The orchestrator checks /healthz and /readyz, so the image needs no check of its own, which could only disagree
HEALTHCHECK NONE
ENTRYPOINT ["python", "-m"]
CMD ["gateway"]
