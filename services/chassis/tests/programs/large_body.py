"""An exception handler can read a large body."""

import io

from archive.kit import migrate, serve
from fastapi import APIRouter, Response

from chassis.http import Http, ServiceRoute, anonymous

SIZE = 2 * 1024**2
router = APIRouter(route_class=ServiceRoute, max_body_size=2 * SIZE)


@router.post("/imports")
@anonymous
async def start_import() -> None:
    raise LookupError


async def keep_for_support(request, _):
    return Response(str(len(await request.body())), 422)


async def play(_, client):
    assert await (await client.post("/imports", data=io.BytesIO(bytes(SIZE)))).text() == str(SIZE)


migrate()
serve(play, Http(router, exception_handlers={LookupError: keep_for_support}))
