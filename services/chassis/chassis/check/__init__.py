"""Preflight checks of the servers that a service needs (Postgres, RabbitMQ, Redis), using the service's credentials.

`python -m chassis check SERVICE` runs them, and changes no data. It prints a shell script: findings are comments, and
the commands create what is missing. To add checks, give the service a module `needs` with
`async def check(settings) -> list[Finding]`. See docs/how-to/external-servers.md.
"""

from chassis.check.findings import Finding

__all__ = ["Finding"]
