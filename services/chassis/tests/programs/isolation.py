"""No unit of work sees what another one or a lifespan has set, and a plain `perform` has a thread."""

import decimal
import threading
from contextlib import asynccontextmanager
from contextvars import ContextVar

from archive.kit import Renderer, effects, migrate, rendered, serve
from fastapi import APIRouter
from sqlalchemy import text

from chassis.http import FreshQuery, Http, ServiceRoute, anonymous

tenant = ContextVar("tenant", default="none")
decimal.getcontext()  # now there is one that the units of work could share


@asynccontextmanager
async def lifespan(_):
    token = tenant.set("of the lifespan")
    yield
    tenant.reset(token)


def swap():
    found = f"{tenant.get()} {decimal.getcontext().prec}"
    tenant.set("of an earlier unit")
    decimal.getcontext().prec = 3
    return found


router = APIRouter(route_class=ServiceRoute, lifespan=lifespan)


@router.get("/")
@anonymous
async def read(query: FreshQuery) -> str:
    before = await query.scalar(text("SELECT coalesce(current_setting('app.tenant', true), '')"))
    await query.execute(text("SET app.tenant = 'of an earlier request'"))
    return swap() + before


class Blocking(Renderer):
    def perform(self, effect, attempt):
        assert threading.current_thread() is not threading.main_thread()
        return swap()


async def play(database, client):
    assert [await (await client.get("/")).json() for _ in "123"] == ["none 28"] * 3
    assert [await rendered(database) for _ in "12"] == ["none 28"] * 2


migrate()
serve(play, Http(router), effects(Blocking))
