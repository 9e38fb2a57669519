"""Makes docs/glossary.md: the words from the catalogue, each name in the code imported."""

from pkgutil import resolve_name

from msgspec import Struct, convert

from hub.catalogue import catalogue
from scripts.reference.pages import Row, Undocumented, capital, filled, table, written

NOT_SHOWN = "–"


class Term(Struct, frozen=True, forbid_unknown_fields=True):
    """A term by its catalogue `key`; `vi` and `en` pick it out of a longer text.

    One that no screen shows has no key, and `en` alone.
    """

    code: str
    means: str
    key: str = ""
    vi: str = ""
    en: str = ""


def page() -> str:
    """Return the whole page."""
    terms = convert(written("glossary")["terms"], list[Term])
    rows = sorted(map(row, terms), key=lambda cells: cells[1].lower())
    heads = ("Vietnamese", "English", "Name in the code", "Meaning")
    return filled("glossary", terms=table(heads, rows))


def row(term: Term) -> Row:
    """Return a term's cells; Undocumented when the code or the catalogue has it no more."""
    try:
        resolve_name(term.code)
    except (ImportError, AttributeError) as gone:
        raise Undocumented(f"scripts/reference/glossary.toml: no {term.code}") from gone
    if not term.key:
        return NOT_SHOWN, capital(term.en), f"`{term.code}`", term.means
    vi, en = _word("vi", term.key, term.vi), _word("en", term.key, term.en)
    return vi, en, f"`{term.code}`", term.means


def _word(language: str, key: str, part: str) -> str:
    shown = catalogue(language).get(key, "")
    if not shown or part.lower() not in shown.lower():
        raise Undocumented(f"scripts/reference/glossary.toml: {key} lacks {part!r} in {language}")
    return capital(part or shown)
