"""The chassis' tables in each service's database.

See docs/concepts/migrations.md.
"""

from chassis.schema.sidecar import create_sidecar_tables
from chassis.schema.tables import create_chassis_tables

__all__ = ["create_chassis_tables", "create_sidecar_tables"]
