"""A service's database: transactions, aggregates, state machines and periodic jobs.

Handlers and routes receive a `Query` to read, `Changes` to write aggregates, or a `Transaction` to run SQL as well.
Other code, such as an `Every` job, opens them with `Database`. Models derive from `Base`, `Aggregate` or
`StateMachine`. See docs/how-to/services.md.
"""

# To write: `changes` and `transaction`. `isolation` handles batches, `group` group commit, and `orm` the rows.
# To read: `query`. `reading` and `consistency` choose between the primary and the replica.
# To connect: `database`, `connect`, `watch` and `cluster`. `driver` has the pool and runs the statements.

from chassis.data.aggregate import Aggregate, Base
from chassis.data.changes import Cause, Changes
from chassis.data.connect import ConnectError
from chassis.data.database import Database
from chassis.data.errors import ContentionError, DomainError, ParkError
from chassis.data.hot_rows import HotRows
from chassis.data.ids import age_of, uuid7
from chassis.data.part import Every, OnCommit
from chassis.data.query import Query
from chassis.data.settings import DatabaseSettings
from chassis.data.systemic import SystemicError
from chassis.data.transaction import Transaction
from chassis.data.transitions import StateMachine, Verdict, table
from chassis.data.writes import Write

__all__ = [
    "Aggregate",
    "Base",
    "Cause",
    "Changes",
    "ConnectError",
    "ContentionError",
    "Database",
    "DatabaseSettings",
    "DomainError",
    "Every",
    "HotRows",
    "OnCommit",
    "ParkError",
    "Query",
    "StateMachine",
    "SystemicError",
    "Transaction",
    "Verdict",
    "Write",
    "age_of",
    "table",
    "uuid7",
]
