"""The class of the routes in `api.py`. Every request to them passes through it, before and after its route.

The chassis' `ServiceRoute` does the work: it authenticates the caller, opens the transaction, calls the route, and
commits (`chassis/http/routes.py`). This subclass only adds a metric.
"""

from collections.abc import Callable, Coroutine
from typing import Any

from fastapi import Request, Response

from chassis.http import ServiceRoute
from order.errors import OrderRejectedError
from order.metrics import REJECTED_TOTAL


class OrderRoute(ServiceRoute):
    """A `ServiceRoute` that also counts rejected orders."""

    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        """Wrap the whole transaction, because stock is checked only after the endpoint has returned."""
        handler = super().get_route_handler()

        async def count_rejections(request: Request) -> Response:
            try:
                return await handler(request)
            except OrderRejectedError as error:
                REJECTED_TOTAL.labels(error.reason).inc()
                raise

        return count_rejections
