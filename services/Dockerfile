# The image of a service, or of a simulator: SERVICE says which. Built from the repository's root:
#   docker build -f services/Dockerfile --build-arg IMAGE_PYTHON=python:<version> --build-arg SERVICE=NAME .
ARG IMAGE_PYTHON

# The dependencies alone, so that a change of code does not install them again. pip comes from a second environment:
# the one that is kept has neither pip nor a compiler. A CA bundle may come as the build secret `ca`, a
# pip.conf that names a mirror as `pip`.
FROM ${IMAGE_PYTHON} AS dependencies
ARG SERVICE
COPY services/${SERVICE}/requirements.txt /requirements.txt
RUN --mount=type=secret,id=ca --mount=type=secret,id=pip --mount=type=cache,target=/root/.cache/pip \
    if [ -s /run/secrets/ca ]; then export PIP_CERT=/run/secrets/ca; fi \
    && if [ -s /run/secrets/pip ]; then export PIP_CONFIG_FILE=/run/secrets/pip; fi \
    && python3 -m venv /installer && python3 -m venv --without-pip /opt/venv \
    && /installer/bin/python -m pip --python /opt/venv/bin/python install --quiet --disable-pip-version-check \
       --only-binary :all: --no-user --no-deps --require-hashes -r /requirements.txt

# The official image has no bytecode of the standard library, and a read-only container would compile it at every start.
FROM ${IMAGE_PYTHON} AS runtime
RUN python3 -m compileall -q -x '/(site-packages|tests?)/' "$(python3 -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')"

# For the jobs `secrets` and `topology`, whose code is mounted. Compose replaces the servers when this image changes, so it
# has nothing of a service, and of the chassis two modules.
FROM runtime AS jobs
COPY services/chassis/chassis/durations.py /opt/service/chassis/
COPY services/chassis/chassis/runtime/crash_points.py /opt/service/chassis/runtime/
RUN chmod -R go+rX /opt/service && install -d -o 10001 -g 10001 /data /rendered
ENV PYTHONPATH=/opt/service PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1 PYTHONSAFEPATH=1
USER 10001:10001

FROM runtime
ARG SERVICE
RUN install -d -o 10001 -g 10001 /data
COPY --from=dependencies /opt/venv /opt/venv
COPY services/chassis/chassis /opt/service/chassis
COPY services/simulator/simulator /opt/service/simulator
# An engine, if the service's folder has it.
COPY services/${SERVICE}/quicksand_paymen[t] /opt/service/quicksand_payment
COPY services/${SERVICE}/quicksand_emai[l] /opt/service/quicksand_email
COPY services/${SERVICE}/${SERVICE} /opt/service/${SERVICE}
# For the migration job's check. An exported service has no such file.
COPY doc[s]/contracts.jso[n] /opt/service/docs/
# Readable for everybody, whatever umask the checkout was made under. Compiled once, here: the root file system is read-only
# where it runs.
# With infra/compose/watch.yml the OWNER is the container's user, who removes the files that were deleted.
ARG OWNER=root
RUN chmod -R go+rX /opt/service && /opt/venv/bin/python -m compileall -q /opt/service && chown -R "$OWNER" /opt/service
ENV SERVICE=${SERVICE} PATH=/opt/venv/bin:$PATH
ENV PYTHONPATH=/opt/service PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1 PYTHONSAFEPATH=1
USER 10001:10001
WORKDIR /opt/service
CMD ["sh", "-c", "exec python -m \"$SERVICE\""]
