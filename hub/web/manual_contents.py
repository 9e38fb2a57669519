"""The manual's pages, their names and their order, for /help and for the static site."""

from functools import cache
from pathlib import Path
from urllib.parse import unquote, urlsplit

from msgspec import Struct, toml

PACKED = Path(__file__).resolve().parents[1] / "docs"  # where a wheel has them
DOCS = PACKED if PACKED.is_dir() else PACKED.parents[1] / "docs"
BESIDE_DOCS = ("ARCHITECTURE.md", "CONTRIBUTING.md")
INDEX = "README"
# A README is named after its folder, except these.
FOLDER_NAMES = {"docs": INDEX, "office": "office-work"}


class Section(Struct, frozen=True, forbid_unknown_fields=True):
    """A group of pages in the navigation, with its title in each language."""

    title: dict[str, str]
    pages: list[str]


class Contents(Struct, frozen=True, forbid_unknown_fields=True):
    """A contents.toml. Only the top one has `readers`: each reader's folder and subfolders."""

    section: list[Section] = []
    readers: list[list[str]] = []


class Entry(Struct, frozen=True):
    """An entry of the navigation: a page, a group of entries, or both."""

    title: str
    page: str = ""
    children: tuple[Entry, ...] = ()

    def contains(self, page: str) -> bool:
        return page == self.page or any(child.contains(page) for child in self.children)


def page_name(file: Path) -> str:
    """Return the name under which a file is served."""
    name = file.name.partition(".")[0]
    return FOLDER_NAMES.get(file.parent.name, file.parent.name) if name == INDEX else name


def page_language(file: Path) -> str:
    return "vi" if file.name.endswith(".vi.md") else "en"


def find_pages(docs: Path) -> list[Path]:
    """Return the files of all pages. Decision records are not part of the manual."""
    files = [file for file in sorted(docs.rglob("*.md")) if file.parent.name != "decisions"]
    return files + [file for name in BESIDE_DOCS for file in docs.parent.glob(name)]


@cache
def page_files() -> dict[tuple[str, str], Path]:
    """Return the pages by name and language."""
    return {(page_name(file), page_language(file)): file for file in find_pages(DOCS)}


def page_file(name: str, language: str) -> Path:
    """Return a page's file, or the English one if it has no translation."""
    return page_files().get((name, language)) or page_files()[name, "en"]


def read_contents(folder: Path) -> Contents:
    file = folder / "contents.toml"
    return toml.decode(file.read_bytes(), type=Contents) if file.exists() else Contents()


@cache
def navigation(language: str) -> tuple[Entry, ...]:
    """Return an entry for each reader, then the pages that are for everybody."""
    readers: list[Entry] = []
    for folders in read_contents(DOCS).readers:
        start = page_name(DOCS / folders[0] / INDEX)
        groups = [group for folder in folders for group in _groups(DOCS / folder, language)]
        readers += _entries([start], language, tuple(groups))
    return (*readers, *_groups(DOCS, language))


def _groups(folder: Path, language: str) -> list[Entry]:
    return [
        Entry(section.title[language], children=_entries(section.pages, language))
        for section in read_contents(folder).section
    ]


def _entries(
    names: list[str], language: str, children: tuple[Entry, ...] = ()
) -> tuple[Entry, ...]:
    # A wrong name is for `make check` to report: it must not break every page.
    present = (name for name in names if (name, "en") in page_files())
    return tuple(Entry(_title(page_file(name, language)), name, children) for name in present)


def _title(file: Path) -> str:
    with file.open(encoding="utf-8") as lines:
        return next(line for line in lines if line.startswith("# "))[2:].strip().replace("`", "")


def _translate_anchor(file: Path, anchor: str, language: str) -> str:
    """Return the anchor of the same heading in the page that a reader of `language` gets."""
    shown = page_file(page_name(file), language)
    if shown == file or not anchor:
        return anchor
    return dict(zip(_anchors(file), _anchors(shown), strict=False)).get(anchor, anchor)


@cache
def _anchors(file: Path) -> list[str]:
    from hub.web.markdown import plain_sections  # not loaded at a hub's start

    return [anchor for _, anchor, _ in plain_sections(file.read_text(encoding="utf-8"))]


def resolve_link(file: Path, link: str, language: str, *, pages: str, pictures: str) -> str | None:
    """Return the URL of a link in a file, or None if its target is not part of the manual.

    `pages` and `pictures` are URL patterns, with `{}` for the name.
    """
    parts = urlsplit(link)
    if parts.scheme or not parts.path:
        return link
    target = (file.parent / parts.path).resolve()
    if target.is_dir():
        target /= f"{INDEX}.md"
    if target in page_files().values():
        anchor = _translate_anchor(target, unquote(parts.fragment), language)
        return f"{pages.format(page_name(target))}#{anchor}".removesuffix("#")
    if target.is_relative_to(DOCS / "pictures"):
        return pictures.format(target.relative_to(DOCS / "pictures").as_posix())
    return None
