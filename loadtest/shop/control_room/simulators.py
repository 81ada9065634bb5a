"""Checks that describe a simulator's active fault for the control room. Each returns "" if there is no fault."""

from typing import Any

import aiohttp

PROVIDER_FAULTS = {
    "down": "is down",
    "error_rate": "fails often",
    "lost_answer_rate": "loses responses",
    "decline_rate": "declines cards",
    "latency_ms": "is slow",
    "requests_per_second": "limits its rate",
    "refund_error_rate": "rejects refunds",
    "refund_failure_rate": "fails refunds",
    "refund_delay_ms": "delays refunds",
    "webhook_loss_rate": "loses webhooks",
    "webhook_delay_ms": "delays webhooks",
    "webhook_duplicate_rate": "repeats webhooks",
}


async def provider(http: aiohttp.ClientSession, url: str) -> str:
    async with http.get(f"{url}/faults") as response:
        faults: dict[str, Any] = await response.json()
    return next((description for name, description in PROVIDER_FAULTS.items() if faults.get(name)), "")


async def mail_server(http: aiohttp.ClientSession, url: str) -> str:
    """Report whether emails are being rejected, from Mailpit's chaos API, which our simulator also implements."""
    async with http.get(f"{url}/api/v1/chaos") as response:
        found = await response.json() if response.status == 200 else {}
    rejects = any(isinstance(each, dict) and each.get("Probability") for each in found.values())
    return "rejects emails" if rejects else ""
