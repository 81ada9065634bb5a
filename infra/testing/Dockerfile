# The image of the container `test` and of the dev container: the native runtime's servers, from Debian's packages. It has
# no code and no Python libraries, so a change of either needs no new image.
ARG IMAGE_PYTHON

FROM ${IMAGE_PYTHON}
# The packages of `infra/native/bootstrap dev`, which cannot install them later as an ordinary user.
RUN --mount=type=secret,id=ca \
    if [ -s /run/secrets/ca ]; then set -- -o Acquire::https::CAInfo=/run/secrets/ca; fi \
    && mkdir -p /etc/postgresql-common/createcluster.d \
    && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.d/image.conf \
    && apt-get update -qq "$@" && DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends "$@" \
       postgresql pgbackrest pgbouncer etcd-server etcd-client rabbitmq-server redis-server haproxy \
       prometheus prometheus-alertmanager prometheus-pushgateway prometheus-redis-exporter \
       python3 librsvg2-bin curl iproute2 nftables git make procps rsync \
    && rm -rf /var/lib/apt/lists/*
# Python's image has no bytecode of the standard library, and a read-only container would compile it for every process.
# A new volume takes the mode of its mount point, and the dev container's user may get another id.
RUN python3 -m compileall -q -x '/(site-packages|tests?)/' "$(python3 -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')" \
    && useradd --uid 10001 --user-group --create-home --shell /bin/bash dev && install -d -m 1777 /workspace/.venv \
    && git config --system safe.directory '*'
COPY --chmod=644 infra/testing/profile.sh /etc/profile.d/quicksand.sh
COPY --chmod=755 infra/testing/entrypoint /usr/local/bin/run-tests
ENV LANG=C.UTF-8 RUNTIME=native
USER dev
ENTRYPOINT ["run-tests"]
