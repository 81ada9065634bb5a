"""The script of `quicksand demo`: one order for each way in which an order can end, in about half a minute."""

from contextlib import nullcontext

from quicksand.demo import Demo
from shop.demo.expiry import short_ttl_instance
from shop.demo.shop import Shop
from shop.demo.stories import ON_ANY_RUNTIME, OUTCOMES, PRODUCTS, Stage, expired
from shop.simulators import provider_faults


async def play(demo: Demo) -> None:
    edge, provider, stack = demo.addresses.edge, demo.addresses.simulators["provider"], demo.stack
    async with provider_faults(provider), short_ttl_instance(stack) if stack else nullcontext() as short_ttl:
        shop = Shop(demo.http, edge, demo.recorder, demo.tokens)
        for product in PRODUCTS:
            await shop.stock_up(product)
        print(f"{len(PRODUCTS)} products are offered at {edge}\n")
        stage = Stage(shop, provider, demo.chains, stack, short_ttl)
        for story in (*ON_ANY_RUNTIME, *([expired] if stack else [])):
            print(story.__doc__)
            await demo.show(await story(stage), expect=OUTCOMES[story])
        if stack is None:
            print("left out: an order that expires, because no instance with another setting can be started there\n")
