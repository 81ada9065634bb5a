"""Runs all checks of a service concurrently, and prints the findings."""

import asyncio
import importlib
import logging

import uvloop

from chassis import engines
from chassis.check import broker, database, issuer
from chassis.check.findings import Finding, lines
from chassis.service import ServiceSettings, SidecarSettings
lazy from chassis.check import collector, redis  # their libraries are optional


def run(service: str, definitions: str | None = None) -> int:
    """Run the checks, and return 1 if something is missing, else 0.

    `definitions` is a shell command that prints the broker's topology. The printed repair script uses that command.
    """
    settings = importlib.import_module(f"{service}.settings").Settings.load()
    for library in ("aiormq", "opentelemetry"):  # their logs would duplicate the findings
        logging.getLogger(library).setLevel(logging.CRITICAL)
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        findings = runner.run(_findings(service, settings, definitions or broker.DEFINITIONS))
    print("\n".join(lines(service, findings)))
    return 0 if all(finding.ok for finding in findings) else 1


async def _findings(service: str, settings: ServiceSettings, definitions: str) -> list[Finding]:
    contract = importlib.import_module(f"{service}.events").CONTRACT
    if isinstance(settings, SidecarSettings):
        postgres = database.check_sidecar(service, settings.database, settings.application_role)
    else:
        postgres = database.check(service, settings.database)
    checks = [postgres, broker.check(settings.broker, contract, definitions)]
    if group := getattr(settings, "redis", None):
        checks.append(redis.check(service, group))
    if settings.token.issuer:
        checks.append(issuer.check(settings.token, production=settings.environment == "production"))
    endpoints = {"traces": settings.otlp_endpoint, "logs": settings.otlp_logs_endpoint}
    if any(endpoints.values()):
        checks += [collector.check(signal, endpoint) for signal, endpoint in endpoints.items() if endpoint]
    checks += [needs.check(settings) for needs in engines.modules(service, "needs")]
    return [finding for findings in await asyncio.gather(*checks) for finding in findings]
