"""`python -m provider`: serve until SIGTERM, finish the requests in flight, and exit with 0."""

from contextlib import AsyncExitStack

import uvloop

from chassis.telemetry import configure
from provider.api import create_app
from provider.connection import ClosableConnection
from provider.faults import FaultInjector
from provider.ledger import Ledger
from provider.processor import Processor
from provider.settings import Settings
from provider.webhooks import Endpoint
from simulator import serve


async def main(settings: Settings) -> None:
    ledger, injector = Ledger(settings.data_dir), FaultInjector()
    async with AsyncExitStack() as stack:
        stack.push_async_callback(ledger.close)
        endpoint = None
        if settings.webhook_url and settings.webhook_secret.get_secret_value():
            endpoint = Endpoint(str(settings.webhook_url), settings.webhook_secret, ledger)
            await stack.enter_async_context(endpoint)
        processor = await stack.enter_async_context(Processor(ledger, injector, endpoint))
        public_url = str(settings.public_url or f"http://localhost:{settings.http_port}").rstrip("/")
        app = create_app(ledger, injector, processor, public_url)
        await serve(app, settings, http=ClosableConnection, on_stop=injector.end_delays)


if __name__ == "__main__":
    settings = Settings.load()
    configure("provider", settings.log_level)
    uvloop.run(main(settings))
