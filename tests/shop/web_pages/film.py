"""A film of a page: scenes as they happened, one after the other, as a GIF."""

import asyncio
import base64
import io
import math
import time
from typing import cast

from PIL import Image

from web_pages.chromium import Page

FRAME_SECONDS = 0.1
COLOURS = 96
EXACT = 8
APART = 10  # a colour that is nearer to an exact one could be taken for it


class Film:
    def __init__(self, page: Page) -> None:
        self._page = page
        self._frames: list[tuple[bytes, float]] = []  # a PNG, and for how many seconds it was there

    async def take(self, seconds: float) -> None:
        """One more scene, of this length."""
        at = time.monotonic()
        end = at + seconds
        while at < end:
            found = await self._page.tell("Page.captureScreenshot", format="png", optimizeForSpeed=True)
            await asyncio.sleep(at + FRAME_SECONDS - time.monotonic())
            began, at = at, time.monotonic()
            self._frames.append((base64.b64decode(found["data"]), min(at, end) - began))

    def gif(self) -> bytes:
        """All frames have the same colours, so that each needs to hold only what has changed."""
        palette = _palette([png for png, _ in self._frames[:: len(self._frames) // 6]] + [self._frames[-1][0]], COLOURS)
        first, *others = (_open(png).quantize(palette=palette, dither=Image.Dither.NONE) for png, _ in self._frames)
        file, lengths = io.BytesIO(), [max(20, round(1000 * seconds, -1)) for _, seconds in self._frames]
        first.save(file, "GIF", save_all=True, append_images=others, duration=lengths, loop=0, optimize=True)
        return file.getvalue()


def smaller(png: bytes) -> bytes:
    """The same picture in few colours, at a third of its size."""
    file = io.BytesIO()
    _open(png).quantize(palette=_palette([png], 256), dither=Image.Dither.NONE).save(file, "PNG", optimize=True)
    return file.getvalue()


def _open(png: bytes) -> Image.Image:
    return Image.open(io.BytesIO(png)).convert("RGB")


def _palette(pngs: list[bytes], colours: int) -> Image.Image:
    """The colours of areas as they are, and others that are spread evenly over the rest."""
    pictures = [_open(png) for png in pngs]
    width, height = pictures[0].size
    sheet = Image.new("RGB", (width, height * len(pictures)))
    for place, picture in enumerate(pictures):
        sheet.paste(picture, (0, place * height))
    counted = sorted(sheet.getcolors(sheet.width * sheet.height) or [], reverse=True)
    exact = [cast("tuple[int, ...]", colour) for _, colour in counted[:EXACT]]
    spread = sheet.quantize(colours - EXACT, Image.Quantize.MAXCOVERAGE).getpalette() or []
    others = [spread[place : place + 3] for place in range(0, len(spread), 3)]
    apart = [colour for colour in others if all(math.dist(colour, one) > APART for one in exact)]
    palette = Image.new("P", (1, 1))
    palette.putpalette([value for colour in (*exact, *apart) for value in colour])
    return palette
