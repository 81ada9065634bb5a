"""The files that `quicksand generate` writes for the shop (the extension point `generated`)."""

from shop.generated import capacity, drills, measurements, style

PARTS = (capacity, drills, measurements, style)
PATTERNS = [pattern for part in PARTS for pattern in part.PATTERNS]


def files() -> dict[str, str]:
    return {path: content for part in PARTS for path, content in part.files().items()}
