"""The office's own words for a session's tables, kinds of business, roles and sections."""

from functools import cache
from importlib.resources import files

import msgspec

from office.kit.tabular.schema import Schema
from office.kit.tabular.words import first_matching_key, normalize_text

Wording = dict[str, tuple[str, ...]]


class Wordings(msgspec.Struct, frozen=True, kw_only=True):
    """The words of `wordings.json`.

    A list holds exact spellings, with the template's first. A single text is a pattern, and
    patterns are tried in order.
    """

    kinds: Wording
    kind_leads: dict[str, str]
    kind_hints: dict[str, str]
    roles: Wording
    duties: Wording
    sexes: Wording
    sections: dict[str, str]
    vague: str  # headings that may name a group of delegates, or any other unit
    doubtful: dict[str, str]  # remarks that are asked about, by the likely answer
    guest_clause: str  # counts as part of a cell too, `guest` only as a whole one
    guest: str
    former: str
    staff: str
    moved: str
    pause: str
    aside: str
    withdrawn: str
    abbreviations: dict[str, str]


_FOLDER = files(__name__.rpartition(".")[0])
WORDINGS = msgspec.json.decode((_FOLDER / "wordings.json").read_bytes(), type=Wordings)
SCHEMA = msgspec.json.decode((_FOLDER / "tables.json").read_bytes(), type=Schema)


@cache
def _choices(wording_name: str) -> dict[str, str]:
    wording: Wording = getattr(WORDINGS, wording_name)
    return {normalize_text(name): key for key in wording for name in (key, *wording[key])}


def choose(wording_name: str, text: str) -> str | None:
    """Return the key that a text spells exactly, or None.

    `wording_name` names the list of spellings: "kinds", "roles", "duties" or "sexes".
    """
    return _choices(wording_name).get(normalize_text(text))


def guess_item_kind(text: str) -> str | None:
    """Return the kind of agenda item that a title suggests, or None.

    Its leading words are tried first, so a report on questioning is a report.
    """
    return first_matching_key(WORDINGS.kind_leads, text) or first_matching_key(
        WORDINGS.kind_hints, text
    )
