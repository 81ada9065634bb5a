"""Update the generated text that only Quicksand's repository has: test suites, the API reference, tables, excerpts."""

from quicksand.base.checkout import CHECKOUT
from quicksand.base.parser import Parser
from repo_tools.repository import attributes, excerpts, manifest, suites, tables
from repo_tools.repository.api import contents
from repo_tools.repository.api.markdown import FOLDER, Reference


def files() -> dict[str, str]:
    """Return the text of each generated file, by its path in the repository."""
    reference = Reference(contents.load().pages)
    return suites.files(manifest.load()) | reference.files() | tables.files() | excerpts.files() | attributes.files()


def main() -> None:
    Parser(prog="python -m repo_tools.repository", description=__doc__).parse_args()
    texts = {CHECKOUT / path: text for path, text in files().items()}
    (CHECKOUT / FOLDER).mkdir(exist_ok=True)
    for obsolete in {*(CHECKOUT / FOLDER).glob("*.md")} - texts.keys():
        obsolete.unlink()
    for file, text in texts.items():
        if not file.exists() or file.read_text() != text:
            file.write_text(text)


if __name__ == "__main__":
    main()
