#!/bin/sh
# on-promote.sh ACTION ROLE CLUSTER  Patroni's callback: a primary creates the roles and databases of the services that were
# added since the cluster was made. Existing passwords stay: during a rotation, the secret files are ahead of the server.
# Patroni does not wait for a callback, and kills it when the next one is due.
set -eu
[ "$2" = primary ] || exit 0
export PGHOST="$PGBACKREST_PG1_SOCKET_PATH" PGPORT="$PGBACKREST_PG1_PORT" PGUSER=postgres PGDATABASE=postgres
# As in bootstrap.sql. If a failover loses these commits, the next primary repeats them.
export PGOPTIONS='-c synchronous_commit=local -c client_min_messages=warning'
# Patroni runs this callback once it has requested the promotion, which may take a while.
until [ "$(psql -XAtc 'SELECT pg_is_in_recovery()' 2> /dev/null)" = f ]; do sleep 1; done
for backoff in 0 1 2 4 8 16; do
    sleep $backoff
    if psql -Xq -v ON_ERROR_STOP=1 -v keep_passwords=1 -f "${0%/*}/services.sql"; then
        echo "the services' roles and databases are in place"
        exit 0
    fi
done
echo "the services' roles and databases may be incomplete: correct the error above, then switch over to another node" >&2
exit 1
