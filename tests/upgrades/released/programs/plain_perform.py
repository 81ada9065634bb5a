"""Since 1.2.0: a plain `perform` may return an awaitable of the running event loop."""

import asyncio

from archive.kit import Renderer, effects, migrate, rendered, serve


class InExecutor(Renderer):
    def perform(self, effect, attempt):
        return asyncio.get_running_loop().run_in_executor(None, lambda: "rendered")


async def play(database, _):
    assert [await rendered(database) for _ in "12"] == ["rendered"] * 2


migrate()
serve(play, effects(InExecutor))
