#!/bin/sh
# Starts Patroni, with its passwords (passwords.sh), and beside it who takes the backups. The first word is their Python.
set -eu
/bin/sh "${0%/*}/passwords.sh"
export PATH="$PATRONI_POSTGRESQL_BIN_DIR:$PATH"  # pg_ctl, for `before_stop`; it finds the cluster by PGDATA
if [ -s "${PGDATA:-}/PG_VERSION" ]; then  # another version does not start on them, and Patroni removes what it cannot rewind
    made=$(cat "$PGDATA/PG_VERSION")
    ours=$(postgres --version | sed 's/^[^0-9]*\([0-9]*\).*/\1/')
    [ "$made" = "$ours" ] || {
        echo "the databases in $PGDATA were made by PostgreSQL $made, and this is $ours: start the version that made them" >&2
        exit 1
    }
fi
# After a restore (quicksand.archive.recovery) the cluster goes aside, and stays there until the next one.
volume=$(dirname "${PGDATA:-/nowhere/cluster}")
if [ -e "$volume/retire" ]; then
    if [ -e "$PGDATA" ]; then rm -rf "$volume/replaced" && mv "$PGDATA" "$volume/replaced"; fi
    if [ -e "$volume/restored" ]; then rm -rf "$volume/successor" && mv "$volume/restored" "$volume/successor"; fi
    rm "$volume/retire"
fi
"$1" -m quicksand.archive keep &
exec "$@"  # Patroni and its configuration; in a container it is PID 1
