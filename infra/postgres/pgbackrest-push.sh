#!/bin/sh
# pgbackrest-push.sh FILE  Postgres' archive_command: copies one finished WAL file into the repository. It runs in PGDATA.
# The stanza's name is derived as in quicksand.archive.store, because Python starts too slowly to run for each file.
set -eu
cluster=$(LC_ALL=C pg_controldata . | sed -n 's/^Database system identifier: *//p')
exec pgbackrest "--stanza=$BACKUP_NAME-$cluster" "--pg1-path=$PGDATA" archive-push "$1"
