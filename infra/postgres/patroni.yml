# Patroni runs beside each of the two Postgres nodes, as a sidecar. It decides which one leads (leader election), makes the
# other its synchronous standby, and hands the lead over when a node dies or is asked to. The same file natively and in
# containers; its paths are the container's. What is a node's own comes from the environment: PATRONI_NAME,
# PATRONI_POSTGRESQL_CONNECT_ADDRESS and so on (see Dockerfile). PostgreSQL's own settings are in postgresql.conf, who may
# connect is in pg_hba.conf. Left out = Patroni's default.

scope: quicksand
etcd3:
  hosts: etcd:2379                        # the DCS, which keeps the leader's key. A later file may name another one

restapi:
  listen: 0.0.0.0:8008                    # anybody may ask (health checks, `failover`); to change something takes the
  authentication:                         # password, which passwords.sh writes
    username: patroni

log:
  deduplicate_heartbeat_logs: true        # "I am the leader" once, not every second

# -- read by the node that makes the cluster, which puts `dcs` into the DCS. Later changes: PATCH /config, with the password.
#    A cluster of an earlier release gets today's values when a node starts (renew_settings.py).
bootstrap:
  dcs:
    ttl: 20                               # a leader that is not heard of for this long has lost its key: 20 is the least
                                          # that Patroni takes, and bounds how long nobody can write when a node is lost
    loop_wait: 1                          # each node looks around this often: a standby counts as synchronous, and a
                                          # handed-over lead is taken, that much sooner. Costs 0.3 % of a core per node
    retry_timeout: 5                      # etcd may take this long to answer. loop_wait + 2 x retry_timeout <= ttl
    synchronous_mode: true                # a commit waits for the standby, and only that standby may lead afterwards
    synchronous_mode_strict: false        # without any standby the leader goes on alone, and nobody can take over then
    failsafe_mode: true                   # etcd away: the leader goes on for as long as it reaches the other node
    primary_start_timeout: 0              # a crashed leader is not tried again first: the standby leads at once
    maximum_lag_on_failover: 9223372036854775807  # bytes: no limit. It would bind the synchronous standby, too, which has
                                          # every acknowledged commit however far it lags
    postgresql:
      use_pg_rewind: true                 # an old leader is rewound in seconds, instead of copied as a whole
      use_slots: true                     # the leader keeps what its standby has not read (max_slot_wal_keep_size bounds it)
      parameters:                         # Patroni gives these to all nodes alike, whatever postgresql.conf says; a
        wal_level: replica                # test holds the two against each other
        wal_log_hints: on
        hot_standby: on
        # generated: connections, from services/*/service.toml by `quicksand generate`
        max_connections: 260
        # end of generated
        max_prepared_transactions: 40     # a standby with fewer than the primary would not start
        max_wal_senders: 6
        max_replication_slots: 8
        wal_keep_size: 1GB                # pg_rewind lets an old leader begin at the last checkpoint that both nodes
                                          # have: at most max_wal_size ago, and no slot keeps the log since then
  initdb:
    - data-checksums                      # pg_rewind needs them or wal_log_hints; a broken disk is noticed
    - encoding: UTF8
    - locale: C.UTF-8                     # the same order of text everywhere, whatever the machine's language
    - auth: reject                        # what initdb would write to pg_hba.conf is never read
  restored:                               # instead of initdb, where renew_settings.py has found a restored cluster
    command: sh -c 'mv -T "$(dirname "$PGDATA")/successor" "$PGDATA"'
    no_params: true
  post_bootstrap: psql -X -q -f /etc/quicksand/bootstrap.sql -d  # Patroni adds where to connect. Once; SECRETS has the passwords

postgresql:
  listen: 0.0.0.0:5432
  data_dir: /var/lib/postgresql/data/cluster  # below the volume, not the volume itself: it must be of mode 0700, and a
                                          # node that cannot be rewound is removed as a whole
  pgpass: /tmp/pgpass                     # written anew at every start, mode 0600
  custom_conf: /etc/quicksand/postgresql.conf
  use_unix_socket: true                   # the superuser has no password, and gets in only here
  use_pg_rewind: true
  remove_data_directory_on_rewind_failure: true  # what cannot be rewound is copied again: nobody has to come
  basebackup:
    - checkpoint: fast                    # a copy begins at once
  # A planned switchover takes one to two seconds less with this. Patroni itself looks once a second whether the server has
  # stopped, and then gives the standbys another second. They have everything when this command returns.
  before_stop: pg_ctl stop --silent --mode fast --timeout 5
  authentication:                         # the passwords: passwords.sh
    superuser:
      username: postgres
    replication:
      username: replicator
    rewind:
      username: rewinder
  parameters:
    hba_file: /etc/quicksand/pg_hba.conf  # Patroni would write one of its own otherwise
    unix_socket_directories: /run/postgresql
    archive_mode: "on"                    # the leader copies its log into the store of backups (pgbackrest.conf)
    archive_command: sh "$(dirname "$PGBACKREST_CONFIG")/pgbackrest-push.sh" %p
    archive_timeout: 5min                 # so much is lost with all nodes at most. Each time it begins a new file of 16 MB

watchdog:
  mode: "off"                             # a node ends with its Patroni: as PID 1 of a container, or see native/reaper.py
