"""Compresses the PNG files of the manual."""

from io import BytesIO
from pathlib import Path

lazy from PIL import Image  # load reports import this package, and must work without Pillow

PALETTE = 255  # colours


def write(png: bytes, file: Path) -> None:
    """Write the picture with a reduced palette, which takes about a third of the space."""
    with Image.open(BytesIO(png)) as image:
        image.convert("RGB").quantize(PALETTE, kmeans=2).save(file, optimize=True)
