"""axe-core's audit of the page in a browser."""

from pathlib import Path

from web_pages.chromium import Page

AXE = Path(__file__).with_name("axe") / "node_modules" / "axe-core" / "axe.min.js"
AUDIT = """axe.run({preload: false, resultTypes: ["violations"]}).then(({violations}) =>
    violations.flatMap(({id, nodes}) => nodes.map((node) => `${id} at ${node.target}: ${node.failureSummary}`)))"""


async def violations(page: Page) -> list[str]:
    """What breaks a rule of WCAG or a best practice, as the page is now."""
    assert AXE.is_file(), "axe-core is not installed: grafana/install ../tests/shop/web_pages/axe"
    if await page.run("typeof axe") == "undefined":
        await page.run(f"{AXE.read_text()}; null")
    found: list[str] = await page.run(AUDIT)
    return found
