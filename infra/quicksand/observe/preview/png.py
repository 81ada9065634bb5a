"""Compresses the PNG files of the manual."""

from io import BytesIO
from pathlib import Path

PALETTE = 255  # colours


def write(png: bytes, file: Path) -> None:
    """Write the picture with a reduced palette, which takes about a third of the space."""
    from PIL import Image  # noqa: PLC0415  load reports import this package, and must work without Pillow

    with Image.open(BytesIO(png)) as image:
        image.convert("RGB").quantize(PALETTE, kmeans=2).save(file, optimize=True)
