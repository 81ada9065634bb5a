"""`python serve_localstripe.py PORT`: localstripe on the loopback. Its own command listens on every interface.

It rejects three parameters that Stripe documents. Two are dropped here, and the filter `created` is added. It also
lacks `amount_received`, and books the rest of a partial capture as a refund, as Stripe did until 2025-03-31.
"""

import sys

from aiohttp import web
from localstripe import resources, server

read_body = server.get_post_data


async def without_unknown(*arguments, **options):
    body = await read_body(*arguments, **options)
    return body and {name: body[name] for name in body.keys() - {"automatic_payment_methods", "return_url"}}


def by_creation(list_all):
    def filtered(url, created=None, **query):
        found = list_all(url, **query)
        if created:
            found._list = [
                each for each in found._list if int(created["gte"]) <= each.created < int(created.get("lt", 2**40))
            ]
        return found

    return filtered


def capture_without_refund(charge, amount, on_success=None, capture=resources.Charge._capture):
    if not charge.captured and 0 < int(amount or 0) < charge.amount:
        charge.amount = int(amount)
    capture(charge, amount, on_success)


def amount_received(intent):
    return intent.latest_charge.amount if intent.status == "succeeded" else 0


resources.Charge._capture = capture_without_refund
resources.PaymentIntent.amount_received = property(amount_received)
server.get_post_data = without_unknown
for kind in (resources.PaymentIntent, resources.Refund):
    kind._api_list_all = by_creation(kind._api_list_all)
resources.Store.dump_to_disk = lambda _: None  # a fixed file in /tmp
web.run_app(server.app, host="127.0.0.1", port=int(sys.argv[1]), print=None)
