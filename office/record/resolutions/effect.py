"""Which act changes which, and what is in force on a day."""

from __future__ import annotations

import re
from collections import defaultdict
from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Text, cast, select, true

from hub.meeting.base import UserError
from office.documents.compare.clauses import Place
from office.kit.act_numbers import read_number
from office.kit.council.profile import COUNCIL
from office.kit.council.store import read_profile
from office.outgoing.operations import State
from office.record.life.matching import Reference, best_matches, law_name
from office.record.life.rules import ENDED, SUSPENDS, LinkState
from office.record.life.tables import links
from office.record.resolutions.register import NUMBERED as NUMBERED
from office.record.resolutions.register import (
    TYPED,
    UNDATED,
    ActIndex,
    at_least,
    key_conditions,
    load_issued,
)
from office.record.resolutions.register import IssuedResolution as IssuedResolution
from office.record.resolutions.register import Name as Name
from office.record.resolutions.tables import relations

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence

    from sqlalchemy import ColumnElement, Connection

KINDS = {"amends": "amended", "replaces": "replaced", "annuls": "annulled"}
_WHOLLY = KINDS | {SUSPENDS: "suspended"}
_PARTLY = {
    "amends": "amended",
    "replaces": "partly_expired",
    "annuls": "partly_expired",
    SUSPENDS: "partly_suspended",
}
_WEAKEST_FIRST = (
    "",
    "amended",
    "partly_expired",
    "partly_suspended",
    "suspended",
    "replaced",
    "annulled",
)
_LINKS = select(
    *links.c["id", "resolution", "kind", "state", "day", "until", "part", "places", "target"],
    *links.c["notation", "year", "issuer", "issued_on", "title"],
).where(links.c.state != LinkState.REJECTED)
_ANNEX = re.compile("kèm theo|Quy định|[Qq]uy chế|[Pp]hụ lục|Điều lệ|Nội quy")


class Relation(Struct, frozen=True):
    """`by` and `to` are None while the one is not issued, or the other is not identified."""

    id: int
    source: str  # the key of the one that acts
    kind: str
    cited: Reference
    by: IssuedResolution | None = None
    to: IssuedResolution | None = None
    recorded: bool = True  # with the session's resolution; else it is a row of `links`
    day: date | None = None  # if it acts on another day than `by` takes effect
    until: date | None = None
    proposed: bool = False
    part: str = ""
    places: tuple[Place, ...] = ()
    target: str = ""  # the key that a person chose
    candidates: tuple[IssuedResolution, ...] = ()  # every issuer's acts with the cited number
    ambiguous: bool = False  # several of them fit equally well

    @property
    def name(self) -> Name:
        return self.cited.notation, self.cited.year

    @property
    def label(self) -> str:
        return self.cited.notation or self.cited.title

    @property
    def since(self) -> date:
        return self.day or (self.by.effective if self.by else date.max)

    @property
    def dated(self) -> bool:
        return self.since != UNDATED

    @property
    def in_annex(self) -> bool:
        """Whether its places are in an attached regulation, which numbers its articles anew."""
        return bool(_ANNEX.search(self.part))

    def applies(self, day: date) -> bool:
        resumed = self.kind == SUSPENDS and self.until is not None and self.until < day
        return not self.proposed and self.since <= day and not resumed

    def effect_on(self, place: tuple[str, str, str] = ("", "", "")) -> str:
        """Return the status that this gives to a place, by default to the whole act."""
        if not self.part or any(_contains(own, place) for own in self.places):
            return _WHOLLY.get(self.kind, "")
        if not self.places or any(_contains(place, own) for own in self.places):
            return _PARTLY.get(self.kind, "")
        return ""


def _contains(outer: tuple[str, str, str], inner: tuple[str, str, str]) -> bool:
    return all(number in ("", other) for number, other in zip(outer, inner, strict=True))


def strongest(statuses: Iterable[str]) -> str:
    return max(statuses, key=_WEAKEST_FIRST.index, default="")


class Effects:
    """Some acts with all their relations, whatever act is at the other end.

    Without `keys`, they are the council's recorded and typed resolutions, and no imported act.
    """

    def __init__(self, connection: Connection, keys: Iterable[str] | None = None) -> None:
        wanted = None if keys is None else set(filter(str.isalnum, keys))
        conditions = (TYPED, true()) if wanted is None else key_conditions(wanted)
        acts = load_issued(connection, *conditions)
        self.council = read_profile(connection).name
        self.known = {act.key: act for act in acts if wanted is None or act.key in wanted}
        self.issued = {act.id: act for act in self.known.values() if act.kept}
        self.named = {
            act.name: act for act in self.known.values() if act.issuer in ("", self.council)
        }
        self.relations: list[Relation] = []  # the confirmed ones
        self._made: dict[str, list[Relation]] = defaultdict(list)
        self._upon: dict[str, list[Relation]] = defaultdict(list)
        stored = list(self._load_relations(connection, wanted or set(self.known)))
        for relation in self._identify(connection, stored) if stored else ():
            self._made[relation.source].append(relation)
            if not relation.proposed:
                self.relations.append(relation)
            if relation.to and relation.by and relation.by.state == State.ISSUED:
                self._upon[relation.to.key].append(relation)

    def _load_relations(self, connection: Connection, keys: set[str]) -> Iterator[Relation]:
        numbers = {act.notation for act in self.known.values()} - {""}
        near = at_least(cast(relations.c.resolution, Text), keys)
        near |= at_least(relations.c.notation, numbers)
        yield from _load_recorded(connection, near)
        near = at_least(links.c.resolution, keys) | at_least(links.c.target, keys)
        near |= at_least(links.c.notation, numbers)
        if laws := {law_name(act.title) for act in self.known.values() if act.kind == "law"}:
            titles = connection.scalars(select(links.c.title).where(links.c.title > "").distinct())
            near |= at_least(links.c.title, [title for title in titles if law_name(title) in laws])
        query = _LINKS.where(near)
        yield from map(_from_link, connection.execute(query.order_by(links.c.id)).all())

    def _identify(self, connection: Connection, stored: list[Relation]) -> Iterator[Relation]:
        keys = {key for relation in stored for key in (relation.source, relation.target)}
        index = ActIndex.load(connection, [relation.cited for relation in stored], keys)
        for relation in stored:
            by = index.by_key.get(relation.source)
            candidates = tuple(act for act in index.candidates(relation.cited) if act is not by)
            found = _find_targets(relation, index, self.council)
            to = found[0] if len(found) == 1 else None
            yield replace(relation, by=by, to=to, candidates=candidates, ambiguous=len(found) > 1)

    def issuer_of(self, act: IssuedResolution) -> str:
        """Return the issuer's name, or nothing if it is unknown."""
        return "" if act.issuer is None else act.issuer or self.council or COUNCIL

    def of(self, resolution: int) -> list[Relation]:
        """Return those that were recorded with a session's resolution."""
        return [relation for relation in self.made_by(str(resolution)) if relation.recorded]

    def made_by(self, key: str, *, proposed: bool = False) -> list[Relation]:
        return [found for found in self._made.get(key, []) if proposed or not found.proposed]

    def acting_on(self, key: str) -> list[Relation]:
        """Return what issued acts do to this one, proposals included."""
        return self._upon.get(key, [])

    def ambiguous_for(self, key: str) -> list[Relation]:
        """Return the relations of issued acts that may mean this one, or another issuer's."""
        return [
            relation
            for made in self._made.values()
            for relation in made
            if relation.ambiguous and relation.by and self.known.get(key) in relation.candidates
        ]

    def upon(self, name: Name) -> list[Relation]:
        """Return what issued acts are confirmed to do to a resolution of this council."""
        found = self.acting_on(self.named[name].key) if name in self.named else []
        return [relation for relation in found if not relation.proposed]

    def state(self, act: IssuedResolution, day: date) -> str:
        """Return one of `STATUSES`. A confirmed repeal also ends an act that nobody checked."""
        return _state(act, self.acting_on(act.key), day)


def load_states(
    connection: Connection, register: Sequence[IssuedResolution], day: date
) -> list[str]:
    """Return `Effects.state` for each act of the whole register, at a fraction of the cost.

    It skips what no status depends on: proposals, bases, and the candidates of a chosen target.
    """
    index, council = ActIndex(register), read_profile(connection).name
    query = _LINKS.where(links.c.state == LinkState.CONFIRMED, links.c.kind.in_(_WHOLLY))
    confirmed = map(_from_link, connection.execute(query).all())
    upon: dict[str, list[Relation]] = defaultdict(list)
    for relation in (*_load_recorded(connection, true()), *confirmed):
        by = index.by_key.get(relation.source)
        found = _find_targets(relation, index, council)
        if by and by.state == State.ISSUED and len(found) == 1:
            upon[found[0].key].append(replace(relation, by=by))
    return [_state(act, upon.get(act.key, ()), day) for act in register]


def _state(act: IssuedResolution, upon: Sequence[Relation], day: date) -> str:
    done = strongest(one.effect_on() for one in upon if one.applies(day)) if upon else ""
    if act.state == State.ANNULLED:
        return "void"
    if done in ENDED:
        return done
    if not act.checked:
        return "unchecked"
    if day < act.effective:
        return "not_yet"
    if act.expires and act.expires < day:
        return "expired"
    return "period_ended" if act.period_end and act.period_end < day else done or "in_force"


def _find_targets(relation: Relation, index: ActIndex, council: str) -> list[IssuedResolution]:
    if chosen := index.by_key.get(relation.target):
        return [chosen]
    by = index.by_key.get(relation.source)
    candidates = (act for act in index.candidates(relation.cited) if act is not by)
    return best_matches(relation.cited, candidates, by.issuer if by else "", council)


def _load_recorded(connection: Connection, which: ColumnElement[bool]) -> Iterator[Relation]:
    for row in connection.execute(select(relations).where(which).order_by(relations.c.id)):
        yield Relation(row.id, str(row.resolution), row.kind, Reference(row.notation, row.year))


def _from_link(row: Sequence[Any]) -> Relation:
    id, source, kind, state, day, until, part, places, target, *cited = row
    return Relation(
        id,
        source,
        kind,
        Reference(*cited),
        recorded=False,
        day=day,
        until=until,
        proposed=state == LinkState.PROPOSED,
        part=part,
        places=tuple(Place(*place.split("/", 2)) for place in places.split()),
        target=target,
    )


def name_in(raw_value: str, year: str) -> Name:
    """Return a typed number as the register writes it. One without a year needs it beside."""
    number = read_number(raw_value)
    if number and number.year and not number.code:
        number = number._replace(code="NQ-HĐND")
    if not (number and re.fullmatch(r"NQ-HĐND\d{0,2}", number.code)):
        raise UserError("resolutions.number_unreadable", typed=raw_value[:40])
    year = number.year or year.strip()
    if not re.fullmatch(r"(19|20)[0-9]{2}", year):
        raise UserError("resolutions.year_needed")
    return str(number), int(year)
