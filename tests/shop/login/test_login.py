"""The stack with `QS_TOKEN_ISSUER` and `QS_CORS_ORIGINS`, against a provider and a browser that are not ours."""

import asyncio
import subprocess
import time
from collections import Counter
from uuid import uuid4

import jwt

from login.identity import API
from login.instances import instances, without_issuer
from login.journeys import order_from_another_origin, order_of
from outside.shop import fresh
from outside.waiting import eventually
from quicksand.base.checkout import PYTHON
from quicksand.base.ports import HOST

USERS = 5
PAUSE_SECONDS = 0.25  # between a user's orders, each of which is four requests
OUTAGE_SECONDS = 60


def bearer(token):
    return {"Authorization": f"Bearer {token}"}


async def test_a_browser_on_another_origin_logs_in_and_places_an_order(identity, origins, sku, shop, tmp_path):
    await order_from_another_origin(origins, sku, shop, tmp_path)


async def test_the_scope_admin_of_the_provider_counts_for_the_api_and_not_for_fault_injection(
    identity, shop, stack, session
):
    admin = bearer((await identity.log_in("owner", "shop admin"))["access_token"])
    product = {"name": "Ticket", "price_cents": 100, "stocked": 1}
    assert (await shop.ask("PUT", f"/products/{fresh('sku')}", body=product, headers=admin)).status == 200
    remove_bug = f"http://{HOST}:{stack.ports.internal('order')}/bug"
    for headers, status in ((admin, 401), (shop.tokens.header("admin"), 200)):
        async with session.post(remove_bug, headers=headers) as response:
            assert response.status == status


async def test_a_wrong_token_gets_401_with_the_cause(identity, shop):
    issued = await identity.log_in("ann")
    claims = jwt.decode(issued["access_token"], options={"verify_signature": False})
    key, now = jwt.PyJWK(identity.keys[0]), int(time.time())
    assert claims["aud"] == API

    def signed(algorithm="RS256", secret=key.key, **changes):
        return jwt.encode(claims | changes, secret and jwt.Key.load(secret, algorithm), algorithm, {"kid": key.key_id})

    elsewhere = await identity.log_in("ann", resource="https://other.shop.example")
    wrong = [
        (signed(iss="https://other.shop.example"), f"is not from the issuer {identity.url}"),
        (elsewhere["access_token"], "is for another audience"),
        (issued["id_token"], "is for another audience"),
        (signed("RS512"), "is not signed with an accepted algorithm"),
        (signed("HS256", identity.keys[0]["n"]), "is not signed with an accepted algorithm"),
        (signed("none", None), "is not signed with an accepted algorithm"),
        (signed("PS256"), "is not signed with the algorithm of its key"),
        (signed(exp=now - 60), "has expired"),
        (signed(nbf=now + 600), "is not valid yet"),
    ]
    assert (await shop.ask("GET", "/orders", headers=bearer(signed()))).status == 200
    for token, cause in wrong:
        response = await shop.ask("GET", "/orders", headers=bearer(token))
        assert (response.status, cause in response.json()["detail"]) == (401, True), response.text


async def test_check_names_the_issuer(identity, stack):
    command = [PYTHON, "-m", "quicksand", "check", "order", "--stack", stack.name]
    done = await asyncio.to_thread(subprocess.run, command, capture_output=True, text=True, check=False)
    assert f"# ok      order: the issuer {identity.url} publishes keys for RS256" in done.stdout, done.stderr


async def test_no_request_fails_while_the_provider_rotates_its_key_and_then_is_down(identity, shop, stack, session):
    sku, over = await shop.stock_up(1_000_000), asyncio.Event()
    tokens = [(await identity.log_in(f"user-{number}"))["access_token"] for number in range(USERS)]
    responses = Counter()

    async def use(number):
        while not over.is_set():
            headers = bearer(tokens[number])
            placed = await shop.ask(
                "POST", "/orders", body=order_of(sku), headers=headers | {"Idempotency-Key": fresh("key")}
            )
            responses[placed.status] += 1
            of_order = f"?order_id={placed.json().get('id')}"
            for path in ("/orders", f"/payments{of_order}", f"/notifications{of_order}"):
                responses[(await shop.ask("GET", path, headers=headers)).status] += 1
            await asyncio.sleep(PAUSE_SECONDS)

    async def more_orders(count):
        enough = responses[202] + count
        await eventually(lambda: asyncio.sleep(0, responses[202]), lambda placed: placed >= enough)

    async def ask_each_instance(token):
        statuses = []
        for name in instances(stack):
            path = {"order": "/orders", "payment": "/payments", "notification": "/notifications"}[
                name.partition("-")[0]
            ]
            query = {} if path == "/orders" else {"order_id": str(uuid4())}
            async with session.get(
                f"http://{HOST}:{stack.ports[name]}{path}", params=query, headers=bearer(token)
            ) as response:
                statuses.append(response.status)
        return set(statuses)

    async with asyncio.TaskGroup() as users:
        for number in range(USERS):
            users.create_task(use(number))
        await more_orders(50)

        await identity.rotate()
        for number in range(1, USERS):  # the first user keeps a token of the old key
            tokens[number] = (await identity.log_in(f"user-{number}"))["access_token"]
        unused = (await identity.log_in("latecomer"))["access_token"]
        assert len({jwt.get_unverified_header(token)["kid"] for token in tokens}) == 2
        await more_orders(50)
        assert await ask_each_instance(tokens[1]) == {200}

        await identity.stop()
        before = responses.total()
        # An unknown key makes each instance notice the outage now, and not at its next refresh.
        unknown = jwt.encode({"iss": identity.url}, jwt.PyJWK(identity.keys[0]), "RS256", {"kid": "unknown"})
        assert await ask_each_instance(unknown) == {503}
        await asyncio.sleep(OUTAGE_SECONDS)
        assert await without_issuer(stack, session) == instances(stack)
        assert await ask_each_instance(unused) == {200}  # the keys are cached, not only the tokens
        during = responses.total() - before

        await identity.start()
        await eventually(lambda: without_issuer(stack, session), lambda found: not found)
        assert await ask_each_instance(unknown) == {401}
        over.set()

    print(f"\nresponses by status: {dict(responses)}; {during} of them during the outage")
    assert during > 0
    assert set(responses) == {200, 202}
