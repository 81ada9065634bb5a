"""The migrations of the chassis' own tables: one module for each, such as `0002_retry_state.py`.

    STATEMENTS = ("ALTER TABLE parked ADD COLUMN note text",)  # one SQL statement in each string

Missing ones are applied sorted by name. Independent ones may have the same number. The name of a new table or function
begins with `chassis_`, because a service may use any other. A merged migration is never edited or renamed.

They also run in a sidecar's schema. So they may name `public` only in a function's `search_path`, and must not lock the
two tables that its application uses (`chassis.schema.sidecar`). With `SIDECARS_ONLY = True` they run nowhere else.

All older code must work with a migration (expand), unless it names one that the code must have (contract):
`COMPATIBLE_FROM = "0002_retry_state"`.
"""
