#!/bin/sh
# Starts Patroni, with its passwords (passwords.sh), and beside it who takes the backups. The first word is their Python.
set -eu
# The image is read-only, so its conf.d has a link to a writable place. A node on hold also reads its backups.
included=${PGBACKREST_CONFIG_INCLUDE_PATH:-/nowhere}/backup_conf.conf
if [ -L "$included" ]; then ln -sfn "$SECRETS/backup_conf" "$(readlink "$included")"; fi
# A StatefulSet cannot stop one of its pods, as a restore must: with this file, a node that restarts stays down.
volume=$(dirname "${PGDATA:-/nowhere/cluster}")
if [ -e "$volume/hold" ]; then
    trap 'exit 0' TERM INT  # process 1 gets only the signals that it handles
    echo "this node is on hold: it starts when $volume/hold is removed"
    while [ -e "$volume/hold" ]; do sleep 1 & wait $!; done  # a signal interrupts `wait`, but not `sleep`
    trap - TERM INT
fi
# Patroni inherits this lock. An upgrade (quicksand.archive.upgrade) needs it alone, so neither starts beside the other.
if [ -d "$volume" ]; then exec 9< "$volume" && flock --shared 9; fi
if [ -e "$PASSWORDS" ]; then : > "$PASSWORDS"; fi
/bin/sh "${0%/*}/passwords.sh"
options=${PASSWORDS%/*}/40-options.yml
rm -f "$options" "${PASSWORDS%/*}/waiting"  # the second is of quicksand.archive.peers
if [ -n "${POSTGRES_CLIENTS:-}${POSTGRES_BOOTSTRAP_ON_PROMOTE:-}" ]; then "$1" "${0%/*}/node_options.py" "$options"; fi
export PATH="$PATRONI_POSTGRESQL_BIN_DIR:$PATH"  # pg_ctl, for `before_stop`; it finds the cluster by PGDATA
data=${PGDATA:-}
[ -s "$data/PG_VERSION" ] || data=$volume/successor
if [ -s "$data/PG_VERSION" ]; then  # another version does not start on them, and Patroni removes what it cannot rewind
    made=$(cat "$data/PG_VERSION")
    ours=$(postgres --version | sed 's/^[^0-9]*\([0-9]*\).*/\1/')
    [ "$made" = "$ours" ] || {
        echo "the databases in $data were made by PostgreSQL $made, and this is $ours: start the version that made them," \
            "or move them to a newer one with: quicksand up --upgrade postgres (manual: how-to/server-upgrades.md)" >&2
        exit 1
    }
fi
# After a restore (quicksand.archive.recovery) the cluster goes aside, and stays there until the next one.
if [ -e "$volume/retire" ]; then
    if [ -e "$PGDATA" ]; then rm -rf "$volume/replaced" && mv "$PGDATA" "$volume/replaced"; fi
    if [ -e "$volume/restored" ]; then rm -rf "$volume/successor" && mv "$volume/restored" "$volume/successor"; fi
    rm "$volume/retire"
fi
"$1" -m quicksand.archive keep &
exec "$@"  # Patroni and its configuration; in a container it is PID 1
