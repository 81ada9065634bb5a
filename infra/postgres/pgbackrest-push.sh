#!/bin/sh
# pgbackrest-push.sh FILE  Postgres' archive_command: copies one finished file of its log into the store. It runs in the cluster's
# directory. Stack and cluster name the stanza, as in quicksand.archive.store, which is too slow to start for this.
set -eu
cluster=$(LC_ALL=C pg_controldata . | sed -n 's/^Database system identifier: *//p')
exec pgbackrest "--stanza=$BACKUP_NAME-$cluster" "--pg1-path=$PGDATA" archive-push "$1"
