"""Preflight checks of a service's servers, with the service's own settings and privileges.

`python -m chassis check SERVICE` runs them, and changes no data. It prints a shell script: findings are comments, and
the commands create what is missing. To add checks, give the service a module `needs` with
`async def check(settings) -> list[Finding]`. See docs/how-to/external-servers.md.
"""

from chassis.check.findings import Finding

__all__ = ["Finding"]
