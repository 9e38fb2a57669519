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
        sections = read_contents(folder).section
        listed.update(page for section in sections for page in section.pages)
        if any(set(section.title) != set(LANGUAGES) for section in sections):
            yield f"{folder.relative_to(root)}/contents.toml: a title is not in both languages"
    for name in sorted(names | listed):
        if names[name] != 1:
            yield f"docs: {names[name]} pages are named {name}"
        elif listed[name] != 1:
            yield f"docs: the contents.toml files list {name} {listed[name]} times"
