"""Reads what the models may not declare about a service's tables: triggers, rules, row security, unique columns."""

from typing import NamedTuple

# Returns the three fields of `Catalog`. A trigger is ignored if its function has no SQL statement and calls nothing but
# the clock, because such a trigger can only change the row that fired it. OIDs below 16384 are Postgres' built-in
# objects. The triggers of `chassis.personal.deletions` write only a table that no handler reads.
CATALOG = r"""
    SELECT ARRAY(SELECT CAST(relname AS text) FROM pg_class WHERE oid = ANY(ARRAY(
        SELECT ev_class FROM pg_rewrite WHERE oid >= 16384
        UNION SELECT tgrelid FROM pg_trigger WHERE oid >= 16384 AND NOT tgisinternal
          AND tgname !~ '^chassis_deleted_' AND NOT EXISTS (
            SELECT FROM pg_proc WHERE oid = tgfoid AND prosrc ~* 'return new'
              AND regexp_replace(prosrc, '\m(now|clock_timestamp)\(\)', '', 'gi')
                  !~* '\(|\m(select|insert|update|delete|merge|truncate|execute|perform|from)\M')))),
    ARRAY(SELECT CAST(relname AS text) FROM pg_class WHERE oid >= 16384 AND row_security_active(oid)),
    ARRAY(SELECT concat((SELECT relname FROM pg_class WHERE oid = indrelid), '.', attname)
        FROM pg_index JOIN pg_attribute ON attrelid = indrelid
        WHERE indrelid >= 16384 AND (indisunique OR indisexclusion) AND NOT indisprimary AND (attnum = ANY(indkey)
            OR attnum IN (SELECT refobjsubid FROM pg_depend
                          WHERE classid = CAST('pg_class' AS regclass) AND objid = indexrelid)))
"""
CATALOG_SECONDS = 30.0  # how long the result is cached; migrations may change the tables while the service runs


class Catalog(NamedTuple):
    opaque: frozenset[str] = frozenset()  # views, and tables whose triggers or rewrite rules may use other rows
    secured: frozenset[str] = frozenset()  # tables whose row-level security applies to this role
    unique: frozenset[str] = frozenset()  # `table.column` of each column in a unique or exclusion constraint
