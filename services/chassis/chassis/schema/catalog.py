"""Lists a service's tables from Postgres' catalogue, which includes tables that have no SQLAlchemy model."""

import re

from sqlalchemy import text

from chassis.schema.tables import TABLES

CHASSIS_TABLES = {*re.findall(r"CREATE TABLE (\w+)", TABLES), "timers", "applied_migrations", "alembic_version"}
# Lists ordinary tables, without partitions, system tables and `chassis_*`. The names are quoted where necessary.
ALL_TABLES = text("""
    SELECT oid, name FROM pg_class, CAST(CAST(oid AS regclass) AS text) AS name
    WHERE relkind IN ('r', 'p') AND NOT relispartition AND relname !~ '^chassis_'
      AND CAST(CAST(relnamespace AS regnamespace) AS text) !~ '^(pg_|information_schema$)'
      AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = pg_class.oid AND deptype = 'e')  -- an extension's own
    ORDER BY name
""")
