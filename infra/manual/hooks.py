"""MkDocs hooks that let the same Markdown work in the repository and as a site.

The site has the repository's layout, and holds the README and everything that links lead to from there, source
files included. The site's navigation is built from the index, docs/README.md.
"""

import os
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files, InclusionLevel
from pygments.lexers import find_lexer_class_for_filename

ROOT = Path(__file__).resolve().parents[2]
HOME, MANUAL = ROOT / "README.md", ROOT / "docs"
INDEX, API = MANUAL / "README.md", MANUAL / "reference" / "api"
LINK = re.compile(r"^```.*?^```|\]\((?P<path>[^):#\s]+)(?=[)#])", re.MULTILINE | re.DOTALL)  # skips code blocks
# Matches a section heading of the index, or the link that begins a table row.
ENTRY = re.compile(r"^## (.+)$|^\| \[([^]]+)\]\(([^)#]+)\)", re.MULTILINE)
VERBATIM = {".gif", ".html", ".png", ".svg"}  # file types that are copied unchanged, because browsers can display them
UNLISTED = "---\nsearch: {exclude: true}\nhide: [toc]\n---\n"  # front matter that excludes a page from the search
DEMOTED = "---\nsearch: {boost: 0.5}\n---\n"  # front matter that ranks a page with many topics lower in the search


def on_config(config: MkDocsConfig) -> None:
    """Build the navigation from the index: one section per heading. The API pages and the runbooks are all listed."""
    nav: list[dict[str, object]] = [{"Home": _uri(HOME)}, {"Contents": _uri(INDEX)}]
    section: list[object] = []
    for heading, title, link in ENTRY.findall(INDEX.read_text()):
        if heading:
            nav.append({heading: (section := [])})
            continue
        page = (MANUAL / link).resolve()
        if page.parent == API:
            listed = [_uri(API / name) for _, _, name in ENTRY.findall(page.read_text()) if name]
            section.append({title: [_uri(page), *listed]})
            continue
        section.append({title: _uri(page)})
        if page.parent == MANUAL / "runbooks":
            section.extend(_uri(runbook) for runbook in sorted(page.parent.glob("*.md")) if runbook != page)
    config.nav = nav


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Collect the site's files: the theme, the manual, and everything that they link to."""
    site = Files([file for file in files if file.src_dir != config.docs_dir])
    for name in ("questions.js", "theme.css"):
        site.append(File.generated(config, name, abs_src_path=str(Path(__file__).with_name(name))))
    pending = [HOME, *MANUAL.rglob("*.md")]
    added: set[Path] = set()
    while pending:
        path = pending.pop()
        if path not in added:
            added.add(path)
            site.append(_file(path, config, pending))
    return site


def _file(path: Path, config: MkDocsConfig, linked: list[Path]) -> File:
    """Convert a repository path to a file of the site. The targets of its links are appended to `linked`."""
    if path.suffix in VERBATIM:
        return File.generated(config, _uri(path), abs_src_path=str(path))
    if path.suffix != ".md":
        text = f"{UNLISTED}# `{path.relative_to(ROOT)}`\n\n{_source(path)}\n"
        return File.generated(config, _uri(path), content=text, inclusion=InclusionLevel.NOT_IN_NAV)

    def to_site(link: re.Match[str]) -> str:
        if not link["path"]:
            return link[0]
        target = (path.parent / link["path"]).resolve()
        if not (target.exists() and target.is_relative_to(ROOT)):
            return link[0]  # MkDocs reports the broken link
        if (target / "README.md").is_file():
            target /= "README.md"
        linked.append(target)
        return "](" + os.path.relpath(ROOT / _uri(target), path.parent)

    # Pages of the manual must be in the navigation, so that the build fails if the index omits a page.
    inclusion = InclusionLevel.INCLUDED if path.is_relative_to(MANUAL) else InclusionLevel.NOT_IN_NAV
    text = LINK.sub(to_site, path.read_text())
    if path.name == "CHANGELOG.md" or path.parent == API or path.is_relative_to(ROOT / "services"):
        text = DEMOTED + text
    return File.generated(config, _uri(path), content=text, inclusion=inclusion)


def _source(path: Path) -> str:
    """Render a file as a code block, or a folder as a list of its entries."""
    if path.is_dir():
        return "\n".join(f"- `{entry.name}`" for entry in sorted(path.glob("[!._]*")))
    lexer = find_lexer_class_for_filename(path.name)
    return f"`````{lexer.aliases[0] if lexer else 'text'}\n{path.read_text()}\n`````"


def _uri(path: Path) -> str:
    name = path.relative_to(ROOT).as_posix()
    return name if path.suffix in {".md", *VERBATIM} else f"{name}.md"
