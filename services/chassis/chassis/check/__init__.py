"""`python -m chassis check SERVICE`: tries what a service needs of its servers, with its own settings and rights.

It changes no data. What it prints is a shell script: findings are comments, and the commands make what is missing.
A service that needs more has a module `needs` with `async def check(settings) -> list[Finding]`.
"""

from chassis.check.findings import Finding

__all__ = ["Finding"]
