"""Builds the HTML of prepared drafts, in the language of the portal's content."""

from collections.abc import Iterable

from markupsafe import Markup

from hub.catalogue import LANGUAGES, text


def words(key: str, **values: object) -> str:
    return text(LANGUAGES[0], key, **values)


def paragraph(content: str) -> Markup:
    return Markup("<p>{}</p>").format(content)


def link(path: str, label: str) -> Markup:
    return paragraph(Markup('<a href="{}">{}</a>').format(path, label))


def section(heading: str, items: Iterable[str]) -> Markup:
    """Return a heading with a list, or nothing if the list is empty."""
    rows = Markup().join(Markup("<li>{}</li>").format(paragraph(item)) for item in items)
    return Markup("<h2>{}</h2><ul>{}</ul>").format(heading, rows) if rows else Markup()
