# The servers of docker-compose.yml from Debian's packages: one target for each, made by ./build. Each promises to the
# compose file what the official image does (paths, user and its number, ports, entry point), so that the same file runs
# on either. What the release has is installed: ./build prints the versions. No `# syntax=` line and nothing newer than
# Dockerfile 1.2: both would ask a registry, or Debian 12's engine would not know it.
ARG IMAGE_DEBIAN=quicksand-offline/debian:13

# The package lists, asked for once; every target borrows them and none keeps them.
FROM ${IMAGE_DEBIAN} AS packages
COPY install /packages/
RUN --mount=type=secret,id=ca,target=/packages/ca.pem cp /packages/ca.pem /packages/ca 2>/dev/null; /packages/install


# Like python:3.15-slim, which has no bytecode, but that pip is found in virtual environments only.
FROM ${IMAGE_DEBIAN} AS python
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    /packages/install python3.15 python3.15-venv \
    && ln -s /usr/bin/python3.15 /usr/local/bin/python3 && ln -s python3 /usr/local/bin/python \
    && find /usr/lib/python3* -name '*.pyc' -delete
CMD ["python3"]


# Like postgres:17, without its docker-entrypoint.sh: infra/postgres/Dockerfile brings Patroni, which does that work.
FROM ${IMAGE_DEBIAN} AS postgres
RUN groupadd -r -g 999 postgres && useradd -r -u 999 -g postgres -d /var/lib/postgresql -s /bin/bash postgres
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    mkdir -p /etc/postgresql-common/createcluster.d \
    && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.d/image.conf \
    && /packages/install postgresql-17 \
    && localedef -i en_US -c -f UTF-8 -A /usr/share/locale/locale.alias en_US.UTF-8 \
    && install -d -o postgres -g postgres -m 1777 /var/lib/postgresql/data \
    && install -d -o postgres -g postgres -m 3777 /var/run/postgresql
ENV LANG=en_US.utf8 PGDATA=/var/lib/postgresql/data PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/usr/lib/postgresql/17/bin
VOLUME /var/lib/postgresql/data
STOPSIGNAL SIGINT
EXPOSE 5432
CMD ["postgres"]


# Like rabbitmq:4-management.
FROM ${IMAGE_DEBIAN} AS rabbitmq
RUN groupadd -r -g 999 rabbitmq && useradd -r -u 999 -g rabbitmq -d /var/lib/rabbitmq -s /bin/bash rabbitmq
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    /packages/install rabbitmq-server \
    && install -d -o rabbitmq -g rabbitmq -m 0777 /var/lib/rabbitmq /var/log/rabbitmq /etc/rabbitmq /etc/rabbitmq/conf.d \
    && rm -rf /var/lib/rabbitmq/.erlang.cookie && ln -s /usr/lib/rabbitmq/lib/rabbitmq_server-* /opt/rabbitmq \
    && echo '[rabbitmq_management,rabbitmq_prometheus].' > /etc/rabbitmq/enabled_plugins
COPY --chmod=0755 as-user /usr/local/bin/docker-entrypoint.sh
# Before Debian's own wrappers in /usr/sbin, which want to change user and directory.
ENV PATH=/opt/rabbitmq/sbin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/var/lib/rabbitmq \
    RABBITMQ_DATA_DIR=/var/lib/rabbitmq RABBITMQ_LOGS=- RABBITMQ_PLUGINS_DIR=/opt/rabbitmq/plugins LANG=C.UTF-8 RUN_AS=rabbitmq:/var/lib/rabbitmq
VOLUME /var/lib/rabbitmq
EXPOSE 4369 5671 5672 15671 15672 15691 15692 25672
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["rabbitmq-server"]


# Like redis:8. Debian's refuses other hosts until a password or an address is set, the official one does not.
FROM ${IMAGE_DEBIAN} AS redis
RUN groupadd -r -g 999 redis && useradd -r -u 999 -g redis -d /data redis
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    /packages/install redis-server && install -d -o redis -g redis /data
COPY --chmod=0755 as-user /usr/local/bin/docker-entrypoint.sh
ENV RUN_AS=redis:/data
WORKDIR /data
VOLUME /data
EXPOSE 6379
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["redis-server"]


# Like haproxy.
FROM ${IMAGE_DEBIAN} AS haproxy
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    /packages/install haproxy && groupmod -g 99 haproxy && usermod -u 99 haproxy \
    && mkdir -p /usr/local/etc/haproxy && install -d -o haproxy -g haproxy /var/lib/haproxy
COPY --chmod=0755 master-worker /usr/local/bin/docker-entrypoint.sh
USER haproxy
WORKDIR /var/lib/haproxy
STOPSIGNAL SIGUSR1
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["haproxy", "-db", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]


# The official images of Prometheus and its kin are made of busybox, whose wget their health checks use.
FROM ${IMAGE_DEBIAN} AS monitoring
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    /packages/install busybox && ln -s busybox /bin/wget

# Like prom/prometheus.
FROM monitoring AS prometheus
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    /packages/install prometheus && install -d -o nobody -g nogroup /prometheus
USER nobody
WORKDIR /prometheus
VOLUME /prometheus
EXPOSE 9090
ENTRYPOINT ["/bin/prometheus"]
CMD ["--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"]

# Like prom/alertmanager.
FROM monitoring AS alertmanager
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    /packages/install prometheus-alertmanager && ln -s prometheus-alertmanager /bin/alertmanager \
    && mkdir -p /etc/alertmanager && install -d -o nobody -g nogroup /alertmanager
USER nobody
WORKDIR /alertmanager
VOLUME /alertmanager
EXPOSE 9093
ENTRYPOINT ["/bin/alertmanager"]
CMD ["--config.file=/etc/alertmanager/alertmanager.yml", "--storage.path=/alertmanager"]

# Like prom/pushgateway.
FROM monitoring AS pushgateway
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    /packages/install prometheus-pushgateway && ln -s prometheus-pushgateway /bin/pushgateway \
    && install -d -o nobody -g nogroup /pushgateway
USER nobody
WORKDIR /pushgateway
EXPOSE 9091
ENTRYPOINT ["/bin/pushgateway"]

# Like prometheuscommunity/postgres-exporter.
FROM monitoring AS postgres-exporter
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    /packages/install prometheus-postgres-exporter && ln -s prometheus-postgres-exporter /bin/postgres_exporter
USER nobody
EXPOSE 9187
ENTRYPOINT ["/bin/postgres_exporter"]

# Like oliver006/redis_exporter.
FROM monitoring AS redis-exporter
RUN --mount=from=packages,source=/packages,target=/packages,rw \
    /packages/install prometheus-redis-exporter && ln -s /bin/prometheus-redis-exporter /redis_exporter
USER 59000:59000
EXPOSE 9121
ENTRYPOINT ["/redis_exporter"]
