"""Filters the library's list of acts, which are legal texts such as resolutions.

Which acts amend or repeal which is loaded only when the filter asks for a status.
"""

from collections.abc import Mapping
from datetime import date
from functools import lru_cache

from sqlalchemy import Connection, Text, cast, literal, select, true

from hub.catalogue import LANGUAGES, text
from office.decisions.record.life.force import force_of
from office.decisions.record.life.queries import ON_ITS_WAY, Life, lives_of
from office.decisions.record.life.rules import IN_FORCE
from office.decisions.record.life.tables import entered
from office.decisions.record.resolutions.effect import Effects, load_history
from office.decisions.record.resolutions.register import NUMBERED, IssuedResolution, load_issued
from office.decisions.record.resolutions.store import KEPT
from office.decisions.record.resolutions.tables import resolutions
from office.kit.act_numbers import ActNumber, find_numbers, read_number, spell_numbers
from office.kit.council.profile import COUNCIL, current_profile
from office.kit.search.rules import clean_query, folded_words
from office.kit.search.spelling import normalize_terms
from office.kit.tabular.words import normalize_text

COMING = "coming"  # the state of a draft or proposal
APPLYING = "applying"  # a filter for what is in force, wholly or partly, or may be
UNKNOWN_ISSUER = "-"
_DRAFT_KEYS = (
    select(cast(resolutions.c.id, Text))
    .select_from(KEPT)
    .where(ON_ITS_WAY, ~NUMBERED)
    .union(
        select(literal("n") + cast(entered.c.id, Text)).where(
            entered.c.notation == "", entered.c.file_name == ""
        )
    )
)


def issuer_choices(connection: Connection) -> list[str]:
    """Return the names of all issuers, this council's first."""
    others = map(_issuer_name, connection.scalars(select(entered.c.issuer).distinct()))
    return list(dict.fromkeys([_issuer_name(""), *sorted(others, key=normalize_text)]))


def matching_keys(connection: Connection, query: Mapping[str, str], day: date) -> list[str]:
    """Return the keys that the filters match: drafts and proposals, then the newest acts."""
    state, issuer, kind = (query.get(name, "") for name in ("state", "issuer", "kind"))
    words, numbers = _read_filter(query.get("q", ""))

    def fits(act: Life | IssuedResolution, its_issuer: str | None, its_kind: str) -> bool:
        """Return whether an act has the chosen issuer and kind, and all typed words and numbers."""
        return (
            issuer in ("", _issuer_name(its_issuer))
            and kind in ("", its_kind)
            and all(f" {word} " in _searchable(its_kind, act.notation, act.title) for word in words)
            and all(any(map(number.fits, _numbers_of(act))) for number in numbers)
        )

    draft_keys = connection.scalars(_DRAFT_KEYS).all() if state in ("", COMING) else []
    drafts = lives_of(connection, Effects(connection, []), draft_keys)
    acts = list(load_issued(connection, true(), true()))
    if state:
        wanted = (*IN_FORCE, "uncertain") if state == APPLYING else (state,)
        history = load_history(connection, acts)
        acts = [act for act in acts if force_of(history, act.key, day).status in wanted]
    if issuer or kind or words or numbers:
        acts = [act for act in acts if fits(act, act.issuer, act.kind)]
    acts.sort(key=lambda act: (act.day, act.id), reverse=True)
    return [draft.key for draft in drafts if fits(draft, "", "resolution")] + [
        act.key for act in acts
    ]


def _read_filter(raw_query: str) -> tuple[set[str], list[ActNumber]]:
    rest = spell_numbers(clean_query(raw_query))
    found = list(find_numbers(rest))
    for span, _ in reversed(found):
        rest = f"{rest[: span.start]} {rest[span.stop :]}"
    return set(_terms(rest).split()), [number for _, number in found]


def _numbers_of(act: Life | IssuedResolution) -> list[ActNumber]:
    year = str(act.day.year) if isinstance(act, IssuedResolution) else ""
    return _numbers_in(act.notation, year, act.title)


@lru_cache(maxsize=16384)
def _numbers_in(notation: str, year: str, title: str) -> list[ActNumber]:
    """Return an act's number, with its year as people cite it, and those that its title cites."""
    cited = [number for _, number in find_numbers(title)]
    own = read_number(notation)
    return [own._replace(year=own.year or year), *cited] if own else cited


@lru_cache(maxsize=16384)
def _searchable(kind: str, number: str, title: str) -> str:
    """Return an act's kind, number and title as search terms, each between spaces."""
    name = text(LANGUAGES[0], f"life.kind_{kind}")
    return f" {_terms(f'{name} số {number} {title}' if number else title)} "


def _terms(words: str) -> str:
    return normalize_terms(" ".join(folded_words(words)))


def _issuer_name(issuer: str | None) -> str:
    """Return an issuer's name for the filter. "" is this council, and None is unknown."""
    return UNKNOWN_ISSUER if issuer is None else issuer or current_profile().name or COUNCIL
