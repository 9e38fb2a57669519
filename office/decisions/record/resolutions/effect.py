"""Loads which act changes which. `office.decisions.record.life.force` says what follows from that.

A relation is either recorded with a session's resolution, or a row of `links`.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Text, cast, select, true

from hub.errors import UserError
from office.decisions.record.life.divisions import locate_divisions
from office.decisions.record.life.force import History, days_of, force_of
from office.decisions.record.life.issuers import territory_key
from office.decisions.record.life.matching import Reference, absent_key, best_matches, law_name
from office.decisions.record.life.redating import add_redatings
from office.decisions.record.life.relation import Relation as Relation
from office.decisions.record.life.rules import AMENDS, BASED_ON, OWN_DATES, LinkState
from office.decisions.record.life.tables import links
from office.decisions.record.resolutions.register import (
    ISSUED_IN_PRIVATE,
    TYPED,
    ActIndex,
    at_least,
    key_conditions,
    load_issued,
)
from office.decisions.record.resolutions.register import NUMBERED as NUMBERED
from office.decisions.record.resolutions.register import IssuedResolution as IssuedResolution
from office.decisions.record.resolutions.register import Name as Name
from office.decisions.record.resolutions.tables import relations, resolutions
from office.kit.act_numbers import read_number
from office.kit.council.profile import COUNCIL
from office.kit.council.store import read_profile
from office.kit.database.records import Record, fetch_all
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import outgoing
from office.sessions.documents.compare.clauses import Place

KINDS = {"amends": "amended", "replaces": "replaced", "annuls": "annulled"}
MAX_ROUNDS = 12  # of following relations outwards; then it is quicker to load them all
_LINKS = select(
    *links.c["id", "resolution", "kind", "state", "day", "until", "part", "places", "target"],
    *links.c["origins", "area", "redates", "new_day"],
    *links.c["notation", "year", "issuer", "issued_on", "title"],
).where(links.c.state != LinkState.REJECTED)
_PRIVATE_SINCE = (
    select(outgoing.c.day)
    .join_from(resolutions, outgoing, outgoing.c.id == resolutions.c.paper)
    .where(resolutions.c.id == relations.c.resolution, ISSUED_IN_PRIVATE)
    .label("since")
)
_LOWER_BODY = re.compile(r"\b(?:xã|phường|huyện|quận|thị trấn|đặc khu)\b")


class _Link(Record, frozen=True):
    """A row of `_LINKS`. The table `links` explains its columns."""

    id: int
    resolution: str
    kind: str
    state: str
    day: date | None
    until: date | None
    part: str
    places: str
    target: str
    origins: str
    area: str
    redates: str
    new_day: date | None
    notation: str
    year: int
    issuer: str
    issued_on: date | None
    title: str


class Effects:
    """Some acts with all their relations, whatever act is at the other end.

    Without `keys`, they are the council's recorded and typed resolutions, and no imported act.
    """

    def __init__(
        self,
        connection: Connection,
        keys: Iterable[str] | None = None,
        cited: Sequence[Reference] = (),
    ) -> None:
        """Load the acts. `cited` are further acts of interest, which the register may lack."""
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
        loader = _RelationLoader(connection, self.council, self.known)
        near = loader.load(wanted or set(self.known), cited)
        every = _completed(connection, loader.follow())
        self.history = History(loader.acts.values(), every)
        for relation in every[:near]:
            if relation.kind in OWN_DATES:
                continue
            self._made[relation.source].append(relation)
            if not relation.proposed:
                self.relations.append(relation)
            if relation.to and relation.by and relation.by.state == State.ISSUED:
                self._upon[relation.to.key].append(relation)

    def issuer_of(self, act: IssuedResolution) -> str:
        """Return the issuer's name, or nothing if it is unknown."""
        return "" if act.issuer is None else act.issuer or self.council or COUNCIL

    def made_by(self, key: str, *, proposed: bool = False) -> list[Relation]:
        """Return what an act does to others; the unconfirmed relations too if `proposed`."""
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

    def dates_of(self, key: str) -> list[Relation]:
        return self.history.dates.get(key, [])

    def state(self, act: IssuedResolution, day: date) -> str:
        """Return an act's status on a day, which is one of `STATUSES`."""
        return force_of(self.history, act.key, day).status

    def days(self, act: IssuedResolution, day: date) -> tuple[date, date | None]:
        """Return an act's first and last day, as later acts have left them."""
        return days_of(self.history, act, day)

    def find_absent(self, reference: Reference, citing: str | None) -> str:
        """Return the key of a cited act that is known only by what others do to it, or nothing."""
        key = absent_key(reference, citing, self.council)
        if key in self.history.upon:
            return key
        if territory_key(reference.issuer) or _LOWER_BODY.search(reference.issuer):
            return ""
        # A commune cites the province's act without naming the province.
        key = absent_key(reference, "", self.council)
        return key if key in self.history.upon else ""


class _RelationLoader:
    """Loads the relations of some acts, and then those of every act on which their force rests."""

    def __init__(
        self, connection: Connection, council: str, acts: Mapping[str, IssuedResolution]
    ) -> None:
        self._connection, self._council = connection, council
        self.acts = dict(acts)
        self._relations: dict[tuple[bool, int], Relation] = {}
        self._loaded: set[str] = set()

    def load(self, keys: set[str], cited: Sequence[Reference]) -> int:
        """Load at least the relations from and to these acts. Return how many there are by now."""
        self._loaded |= keys
        acts = [self.acts[key] for key in keys if key in self.acts]
        numbers = ({act.notation for act in acts} | {reference.notation for reference in cited}) - {
            ""
        }
        laws = {law_name(act.title) for act in acts if act.kind == "law"}
        laws |= {law_name(reference.title) for reference in cited if reference.title}
        recorded = at_least(cast(relations.c.resolution, Text), keys)
        recorded |= at_least(relations.c.notation, numbers)
        linked = at_least(links.c.resolution, keys) | at_least(links.c.target, keys)
        linked |= at_least(links.c.notation, numbers)
        if laws:
            query = select(links.c.title).where(links.c.title > "").distinct()
            titles = [title for title in self._connection.scalars(query) if law_name(title) in laws]
            linked |= at_least(links.c.title, titles)
        self._add(recorded, linked)
        for relation in self._relations.values() if cited else ():
            is_cited = relation.cited.notation in numbers or law_name(relation.cited.title) in laws
            if is_cited and not (relation.to or relation.ambiguous):
                # All that is known of an absent act is loaded now.
                self._loaded.update(relation.meant)
        return len(self._relations)

    def follow(self) -> list[Relation]:
        """Load what has happened to acting and amended acts in turn. Return all relations."""
        wanted = set(self._loaded)
        for _ in range(MAX_ROUNDS):
            keys, cited = set(), []
            for relation in self._relations.values():
                if relation.kind != BASED_ON and not self._loaded.isdisjoint(relation.meant):
                    keys.add(relation.source)
                is_absent = relation.source in wanted and not relation.to
                if relation.source in self._loaded and (relation.kind == AMENDS or is_absent):
                    keys.update(relation.meant)
                    cited += [] if self._loaded.issuperset(relation.meant) else [relation.cited]
            if not (keys := keys - self._loaded):
                break
            self.load(keys, cited)
        else:
            self._add(true(), links.c.kind != BASED_ON)
        return list(self._relations.values())

    def _add(self, recorded: ColumnElement[bool], linked: ColumnElement[bool]) -> None:
        """Load and identify the relations that meet these conditions, unless they are loaded."""
        stored = _load_stored(self._connection, recorded, linked)
        if not (
            new := [
                relation
                for relation in stored
                if (relation.recorded, relation.id) not in self._relations
            ]
        ):
            return
        keys = {key for relation in new for key in (relation.source, relation.target)}
        index = ActIndex.load(self._connection, [relation.cited for relation in new], keys)
        self.acts = index.by_key | self.acts
        for relation in _identify(new, index, self._council):
            self._relations[relation.recorded, relation.id] = relation


def load_history(connection: Connection, register: Sequence[IssuedResolution]) -> History:
    """Return the history of the whole register, without loading its acts again."""
    stored = _load_stored(connection, true(), links.c.kind != BASED_ON)
    identified = _identify(stored, ActIndex(register), read_profile(connection).name)
    return History(register, _completed(connection, identified))


def _identify(stored: Sequence[Relation], index: ActIndex, council: str) -> Iterator[Relation]:
    """Yield each relation with the acts at both of its ends."""
    chosen = {
        (relation.source, relation.kind, relation.name) for relation in stored if relation.target
    }
    for relation in stored:
        by = index.by_key.get(relation.source)
        if relation.kind in OWN_DATES:
            yield replace(relation, by=by)
            continue
        candidates = tuple(act for act in index.candidates(relation.cited) if act is not by)
        citing, target = by.issuer if by else "", index.by_key.get(relation.target)
        found = [target] if target else best_matches(relation.cited, candidates, citing, council)
        to = found[0] if len(found) == 1 else None
        meant = tuple(act.key for act in found) or (absent_key(relation.cited, citing, council),)
        if (
            relation.recorded
            and not to
            and (relation.source, relation.kind, relation.name) in chosen
        ):
            meant = ()  # a link that names the act has taken its place
        yield replace(
            relation, by=by, to=to, candidates=candidates, ambiguous=len(found) > 1, meant=meant
        )


def _completed(connection: Connection, identified: Iterable[Relation]) -> list[Relation]:
    """Add to relations what the texts and dates of their acts mean for them."""
    return add_redatings(connection, _with_source_dates(locate_divisions(connection, identified)))


def _with_source_dates(identified: list[Relation]) -> list[Relation]:
    """Add to each relation the dates that its acting act gives to its own parts."""
    dates: dict[str, tuple[Relation, ...]] = defaultdict(tuple)
    for relation in identified:
        if relation.kind in OWN_DATES:
            dates[relation.source] += (relation,)
    return [
        replace(relation, source_dates=dates[relation.source])
        if relation.source in dates and relation.kind not in OWN_DATES
        else relation
        for relation in identified
    ]


def _load_stored(
    connection: Connection, recorded: ColumnElement[bool], linked: ColumnElement[bool]
) -> list[Relation]:
    """Return the recorded relations and the links that meet these conditions, unidentified."""
    rows = fetch_all(connection, _Link, _LINKS.where(linked).order_by(links.c.id))
    return [*_load_recorded(connection, recorded), *map(_from_link, rows)]


def _load_recorded(connection: Connection, which: ColumnElement[bool]) -> Iterator[Relation]:
    """Yield the relations that were recorded with sessions' resolutions and meet `which`."""
    query = select(relations, _PRIVATE_SINCE).where(which).order_by(relations.c.id)
    for row in connection.execute(query):
        cited = Reference(row.notation, row.year)
        yield Relation(row.id, str(row.resolution), row.kind, cited, private_since=row.since)


def _from_link(link: _Link) -> Relation:
    """Return a row of `links` as a relation whose two acts are not yet identified."""
    return Relation(
        link.id,
        link.resolution,
        link.kind,
        Reference(link.notation, link.year, link.issuer, link.issued_on, link.title),
        recorded=False,
        day=link.day,
        until=link.until,
        proposed=link.state == LinkState.PROPOSED,
        part=link.part,
        places=tuple(map(_decode_place, link.places.split())),
        target=link.target,
        area=link.area,
        redates=link.redates,
        new_day=link.new_day,
        origins=tuple(
            (_decode_place(acting), _decode_place(changed))
            for acting, _, changed in (pair.partition(">") for pair in link.origins.split())
        ),
    )


def _decode_place(encoded: str) -> Place:
    """Parse `article/clause/point`, such as `3/2/a`."""
    return Place(*encoded.split("/", 2))


def name_in(raw_value: str, year: str) -> Name:
    """Return a typed number as the register writes it, with its year.

    `year` is used if the number contains none.
    """
    number = read_number(raw_value)
    if number and number.year and not number.code:
        number = number._replace(code="NQ-HĐND")
    if not (number and re.fullmatch(r"NQ-HĐND\d{0,2}", number.code)):
        raise UserError("resolutions.number_unreadable", typed=raw_value[:40])
    year = number.year or year.strip()
    if not re.fullmatch(r"(19|20)[0-9]{2}", year):
        raise UserError("resolutions.year_needed")
    return str(number), int(year)
