"""Loads acts, such as resolutions and laws, with their legal status on a day."""

from collections.abc import Collection, Iterable
from datetime import date

from msgspec import Struct
from sqlalchemy import Connection

from office.decisions.library.reading.citations import Citation
from office.decisions.record.life.force import Force, History, force_of
from office.decisions.record.life.issuers import former_territory
from office.decisions.record.life.matching import Reference, best_matches
from office.decisions.record.life.relation import WHOLE
from office.decisions.record.life.rules import IN_FORCE
from office.decisions.record.resolutions.effect import Effects, IssuedResolution, Relation
from office.decisions.record.resolutions.register import UNDATED, ActIndex
from office.kit.council.store import read_profile
from office.sessions.documents.compare.clauses import Place


class Act(Struct, frozen=True, kw_only=True):
    """An act as it stands on the day `on`. Its relations include the proposed ones."""

    key: str
    number: str
    title: str
    issuer: str  # empty if unknown
    own: bool  # this council issued it
    kind: str
    day: date | None
    effective: date | None
    expires: date | None  # its last day
    period_end: date | None
    territory: str  # the former unit to which it is limited, if any
    file_name: str
    path: str
    on: date
    status: str
    checked: bool  # False for an import that no clerk has confirmed
    made: list[Relation]  # what it does to other acts
    upon: list[Relation]  # what other acts do to it
    history: History

    @property
    def hints(self) -> list[Relation]:
        """The relations that would change its status if somebody confirmed them."""
        return [relation for relation in self.upon if relation.proposed]

    def force(
        self, place: Place = WHOLE, annex: int | None = None, *, without: Collection[str] = ()
    ) -> Force:
        """Return whether the act, or a place in it, is in force, and why.

        `annex` is the number of the annex in which the place lies, or 0 for the act's body.
        """
        return force_of(self.history, self.key, self.on, place, annex, without=without)

    def status_beside(self, place: Place, annex: int, *, without: Collection[str] = ()) -> str:
        """Return the status to print beside a place, or "" if nothing is known to affect it."""
        force = self.force(place, annex, without=without)
        is_named = place.article and force.places and force.status != "in_force"
        return force.status if is_named or force.status not in IN_FORCE else ""

    def fate_of(self, relation: Relation) -> list[Relation]:
        """Return the changes in force against the act that `relation` points to.

        Return none if the relation could mean several acts.
        """
        keys = () if relation.ambiguous else relation.meant
        return [change for key in keys for change in force_of(self.history, key, self.on).changes]


def entered_id(key: str) -> int:
    """Return the id in an entered act's key: 12 for `n12`."""
    return int(key.removeprefix("n"))


def status_key(status: str) -> str:
    return f"resolutions.force_{status}"


def grounds_key(place: Place, annex: int) -> str:
    """Return the value of `grounds` in an address: `0` for an act, `0-3-2` for khoản 2 Điều 3."""
    return "-".join((str(annex), *place)).rstrip("-")


def load_acts(connection: Connection, keys: Iterable[str], day: date) -> dict[str, Act]:
    """Return these acts as they stand on a day, by key.

    Drafts, withheld resolutions and unknown keys are left out.
    """
    effects = Effects(connection, keys)
    return {key: describe_act(effects, act, day) for key, act in effects.known.items()}


def describe_act(effects: Effects, act: IssuedResolution, day: date) -> Act:
    issuer, (first, last) = effects.issuer_of(act), effects.days(act, day)
    return Act(
        key=act.key,
        number=act.notation,
        title=act.title,
        issuer=issuer,
        own=act.issuer in ("", effects.council),
        kind=act.kind,
        day=None if act.day == UNDATED else act.day,
        effective=None if first == UNDATED else first,
        expires=last,
        period_end=act.period_end,
        territory=former_territory(issuer, act.day),
        file_name=act.file_name,
        path=act.path,
        on=day,
        status=effects.state(act, day),
        checked=act.checked,
        made=effects.made_by(act.key, proposed=True),
        upon=effects.acting_on(act.key),
        history=effects.history,
    )


def resolve(connection: Connection, citation: Citation, issuer: str | None = "") -> list[str]:
    """Return the keys of the acts that a text of `issuer` ("" is this council) may mean."""
    return [act.key for act in find_acts(connection, cited_reference(citation), issuer)]


def cited_reference(citation: Citation) -> Reference:
    year = citation.year or (citation.day.year if citation.day else 0)
    return Reference(citation.number, year, citation.issuer, citation.day, citation.name)


def find_acts(
    connection: Connection, reference: Reference, citing: str | None
) -> list[IssuedResolution]:
    """Return the acts that best fit a reference in a text of the issuer `citing`."""
    candidates = ActIndex.load(connection, [reference]).candidates(reference)
    return best_matches(reference, candidates, citing, read_profile(connection).name)
