"""Each page of the manual has a name of its own and one place in the navigation."""

from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from hub.catalogue import LANGUAGES
from hub.web.manual_contents import INDEX, find_pages, page_language, page_name, read_contents


def problems(root: Path) -> Iterator[str]:
    docs = root / "docs"
    names = Counter(page_name(file) for file in find_pages(docs) if page_language(file) == "en")
    readers = read_contents(docs).readers
    listed = Counter([INDEX, *(page_name(docs / folders[0] / INDEX) for folders in readers)])
    for folder in (docs, *(docs / folder for folders in readers for folder in folders)):
        listed.update(page for section in read_contents(folder).section for page in section.pages)
        for problem in _folder_problems(folder, set(names)):
            yield f"{folder.relative_to(root)}/contents.toml: {problem}"
    for name in sorted(names | listed):
        if names[name] != 1:
            yield f"docs: {names[name]} pages are named {name}"
        elif listed[name] != 1:
            yield f"docs: the contents.toml files list {name} {listed[name]} times"


def _folder_problems(folder: Path, names: set[str]) -> Iterator[str]:
    contents = read_contents(folder)
    if any(set(section.title) != set(LANGUAGES) for section in contents.section):
        yield "a title is not in both languages"
    for old, new in contents.moved.items():
        if old in names:
            yield f"{old} has moved, but is still a page"
        if new not in names:
            yield f"{old} has moved to {new}, which is no page"
