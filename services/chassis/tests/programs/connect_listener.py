"""What a listener of `connect` sets lasts as long as the connection, and it runs once for each."""

from archive.kit import migrate, serve
from fastapi import APIRouter
from sqlalchemy import event, text

from chassis.http import FreshQuery, Http, ServiceRoute, anonymous

STATE = "SELECT concat_ws(' ', date(timestamptz '2030-01-31 20:00Z'), current_user, current_setting('app.region'))"
router, connected = APIRouter(route_class=ServiceRoute), []


def prepare(connection, _):
    connected.append(connection)
    settings = "SET TIME ZONE 'Asia/Tokyo';\nSET app.region = 'east'; SET ROLE pg_read_all_data"
    connection.run_async(lambda driver: driver.execute(settings))


@router.get("/state")
@anonymous
async def state(query: FreshQuery) -> str:
    return await query.scalar(text(STATE))


async def play(database, client):
    event.listen(database.engines["api"].sync_engine, "connect", prepare)
    for _ in range(3):
        assert await (await client.get("/state")).json() == "2030-02-01 pg_read_all_data east"
    assert len(connected) == len({*connected})


migrate()
serve(play, Http(router))
