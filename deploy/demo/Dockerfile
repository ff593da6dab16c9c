# The demo in one image: `onehall run`, with its own PostgreSQL and RabbitMQ. It is never an installation's image.
# Only BuildKit reads Dockerfile.dockerignore, and passes an ARG on to later stages. Compose uses it by default.
ARG BASE=python:3.14-slim-trixie

FROM ${BASE} AS environment
# Old Docker refuses the system call clone3, and pip would only say "can't start new thread"
RUN python -c 'import threading; threading.Thread().start()' \
    || { echo 'error: no thread can start. Docker 20.10.10 or later is needed' >&2; exit 1; }
# The root of a mirror that has debian/ and debian-security/
ARG APT_MIRROR=
RUN test -z "$APT_MIRROR" \
    || sed -E -i "s|^URIs: [a-z]+://[^/]+|URIs: ${APT_MIRROR%/}|" /etc/apt/sources.list.d/debian.sources
# The platform creates its own database cluster. curl and jq are for the health check and the quick start
RUN mkdir -p /etc/postgresql-common/createcluster.d \
    && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.d/onehall.conf \
    && apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
        postgresql rabbitmq-server libheif1 libde265-0 libseccomp2 socat curl jq \
    && rm -rf /var/lib/apt/lists/*
# The base has no compiled standard library, so each process would compile it again at each start
RUN python -m compileall -q -x '/(site-packages|test)/' "$(python -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')"
# pip reads these variables, and ignores empty ones
ARG PIP_INDEX_URL=
ARG PIP_TRUSTED_HOST=
ENV PATH=/opt/onehall/bin:$PATH \
    PIP_DISABLE_PIP_VERSION_CHECK=1 \
    PIP_NO_CACHE_DIR=1
COPY requirements/production.lock deploy/setup/local.lock /locks/
RUN python -m venv /opt/onehall \
    && /opt/onehall/bin/pip install --require-hashes --no-deps --only-binary=:all: -r /locks/production.lock -r /locks/local.lock


# The wheel contains the page styles and the fonts of documents. Node.js makes both
FROM environment AS wheel
ARG NPM_CONFIG_REGISTRY=
WORKDIR /build
COPY deploy/setup/node.lock /locks/
RUN pip install --require-hashes --no-deps --only-binary=:all: -r /locks/node.lock
COPY . .
RUN pip wheel --no-deps --no-build-isolation --wheel-dir /wheels .


FROM environment
# The last command fills the cache of parsed and derived texts, which the user below cannot write
RUN --mount=from=wheel,source=/wheels,target=/wheels pip install --no-deps --no-index /wheels/*.whl \
    && python -c 'from gateway.i18n import load_catalogues; load_catalogues()'
# PostgreSQL needs a user who has a name
RUN useradd --uid 10001 --create-home onehall && install -d -o onehall -g onehall /data
COPY --chmod=755 deploy/demo/start.sh /usr/local/bin/start-demo
# LC_CTYPE keeps UTF-8 if LANG names a locale that is not installed here
ENV ONEHALL_STATE=/data \
    LC_CTYPE=C.UTF-8 \
    PYTHONUNBUFFERED=1
USER onehall
WORKDIR /home/onehall
CMD ["start-demo"]
