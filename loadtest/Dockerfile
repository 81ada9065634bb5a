# The image of the command line's tools, and of the load test's web UI and workers. Built from the repository's root:
# docker build -f loadtest/Dockerfile --build-arg IMAGE_PYTHON=python:<version> .
ARG IMAGE_PYTHON

FROM ${IMAGE_PYTHON} AS dependencies
COPY requirements.txt /requirements.txt
RUN --mount=type=secret,id=ca --mount=type=secret,id=pip --mount=type=cache,target=/root/.cache/pip \
    if [ -s /run/secrets/ca ]; then export PIP_CERT=/run/secrets/ca; fi \
    && if [ -s /run/secrets/pip ]; then export PIP_CONFIG_FILE=/run/secrets/pip; fi \
    && python3 -m venv /installer && python3 -m venv --without-pip /opt/venv \
    && /installer/bin/python -m pip --python /opt/venv/bin/python install --quiet --disable-pip-version-check \
       --only-binary :all: --no-user --no-deps --require-hashes -r /requirements.txt

FROM ${IMAGE_PYTHON} AS declarations
COPY services /services
# Keep only the certificates of each service's package: the control room connects to a sidecar's database.
RUN for folder in /services/*; do package=$folder/${folder##*/}; [ ! -e "$folder/service.toml" ] || [ ! -e "$package" ] \
    || find "$package" \( ! -type d ! -name '*.crt' ! -name '*.pem' -o -type d -empty \) -delete || exit; done

# The official image has no bytecode of the standard library, and a read-only container would compile it at every start.
FROM ${IMAGE_PYTHON} AS runtime
RUN python3 -m compileall -q -x '/(site-packages|tests?)/' "$(python3 -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')"

# The control room. It has no code of the services, so that its image does not change with them.
FROM runtime AS room
COPY --from=dependencies /opt/venv /opt/venv
# The same layout as in the checkout, because the code finds its files by relative paths.
COPY --from=declarations /services /opt/quicksand/services
COPY quicksand.toml /opt/quicksand/
COPY infra/quicksand /opt/quicksand/infra/quicksand
COPY infra/edge/pages/openapi.json /opt/quicksand/infra/edge/pages/openapi.json
COPY infra/rabbitmq/definitions.json /opt/quicksand/infra/rabbitmq/definitions.json
COPY infra/redis/rights /opt/quicksand/infra/redis/rights
COPY services/chassis /opt/quicksand/services/chassis
COPY grafan[a] /opt/quicksand/grafana
COPY loadtest /opt/quicksand/loadtest
# Readable by all users, whatever the checkout's umask was. The packages are on the import path, not installed.
RUN chmod -R go+rX /opt/quicksand && /opt/venv/bin/python -m compileall -q /opt/quicksand \
    && printf '%s\n' /opt/quicksand/infra /opt/quicksand/loadtest /opt/quicksand/services/* \
       > "$(/opt/venv/bin/python -c 'import sysconfig; print(sysconfig.get_path("purelib"))')/quicksand.pth" \
    && install -d -o 10001 -g 10001 /data /opt/quicksand/loadtest/runs
# The manual, which the control room links to, where the checkout has it.
COPY --chmod=755 doc[s] /opt/quicksand/docs
ENV PATH=/opt/venv/bin:$PATH PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1
USER 10001:10001
WORKDIR /opt/quicksand/loadtest
CMD ["python", "-m", "quicksand.cli.container"]

# `quicksand explore` runs the services, and a temporary Postgres. Its installation comes first, so that it stays cached.
FROM runtime AS explore
RUN --mount=type=secret,id=ca \
    if [ -s /run/secrets/ca ]; then set -- -o Acquire::https::CAInfo=/run/secrets/ca; fi \
    && apt-get update -qq "$@" && DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends "$@" postgresql \
    && rm -rf /var/lib/apt/lists/* /var/lib/postgresql/* && useradd --uid 10001 explore
COPY --from=room /opt /opt
COPY services /opt/quicksand/services
COPY infra/postgres/postgresql.conf /opt/quicksand/infra/postgres/
RUN chmod -R go+rX /opt/quicksand
ENV PATH=/opt/venv/bin:$PATH PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1
USER 10001:10001

# `parked` and `outbox` import the services.
FROM room
USER root
COPY services /opt/quicksand/services
RUN chmod -R go+rX /opt/quicksand/services && python -m compileall -q /opt/quicksand/services
USER 10001:10001
