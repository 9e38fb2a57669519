"""Loads the acts of the register: the sessions' resolutions, and those entered or imported."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from datetime import date, timedelta
from typing import Any

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Text, cast, false, literal, select, true

from office.decisions.record.life.issuers import DISTRICT_ACTS_END, is_district
from office.decisions.record.life.matching import Reference, law_name
from office.decisions.record.life.rules import AFTER_CHECK, LIBRARY, Stage, entered_key
from office.decisions.record.life.tables import entered, own_readings, registered_acts, stages
from office.decisions.record.resolutions.store import KEPT
from office.decisions.record.resolutions.tables import resolutions, texts
from office.kit.formats import parse_id
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import outgoing

# What a closed sitting has adopted has its number in the register alone.
NUMBERED = outgoing.c.state.in_((State.ISSUED, State.ANNULLED)) & ~resolutions.c.withheld
ISSUED_IN_PRIVATE = (outgoing.c.state == State.ISSUED) & resolutions.c.withheld
# The council's own resolutions and proposals that somebody typed in.
TYPED = ~entered.c.imported & (entered.c.issuer == "") & (entered.c.kind == "resolution")
DOUBTED = entered.c.doubts.contains(AFTER_CHECK, autoescape=True)
OWN_DOUBTED = own_readings.c.doubts.contains(AFTER_CHECK, autoescape=True)
_GROUNDLESS = (resolutions.c.submitted_on != "") & (resolutions.c.submitted_on != texts.c.basis)
# The keys of the entered acts whose numbers the outgoing register has annulled.
VOID_KEYS = (
    select(registered_acts.c.act)
    .join_from(registered_acts, outgoing, outgoing.c.id == registered_acts.c.paper)
    .where(outgoing.c.state == State.ANNULLED)
)
UNDATED = date.min
MAX_PARAMETERS = 2000
_DAY = timedelta(days=1)

Name = tuple[str, int]  # notation and year


class IssuedResolution(Struct, frozen=True):
    """An issued act of any kind. Only an imported one can lack a number, or be `UNDATED`."""

    id: int
    notation: str
    day: date
    title: str
    normative: bool
    effective: date
    expires: date | None
    state: str
    kept: bool = True  # else it was entered or imported, and `id` counts among those
    issuer: str | None = ""  # empty for this council, None if unknown
    kind: str = "resolution"
    checked: bool = True
    period_end: date | None = None
    file_name: str = ""
    doubted: bool = False  # after it was checked
    groundless: bool = False  # a result that it rests on was annulled or replaced

    @property
    def key(self) -> str:
        return str(self.id) if self.kept else entered_key(self.id)

    @property
    def path(self) -> str:
        return f"{LIBRARY}/{self.key}"

    @property
    def name(self) -> Name:
        return self.notation, self.day.year


class ActIndex:
    def __init__(self, acts: Iterable[IssuedResolution]) -> None:
        self.by_key = {act.key: act for act in acts}
        self._by_number: dict[str, list[IssuedResolution]] = defaultdict(list)
        self._laws: dict[str, list[IssuedResolution]] = defaultdict(list)
        for act in self.by_key.values():
            if act.notation:
                self._by_number[act.notation].append(act)
            if act.kind == "law":
                self._laws[law_name(act.title)].append(act)

    @classmethod
    def load(
        cls, connection: Connection, references: Collection[Reference], keys: Collection[str] = ()
    ) -> ActIndex:
        """Load at least the acts with these keys, and all that the references may mean."""
        numbers = {reference.notation for reference in references} - {""}
        which, recorded = key_conditions(keys)
        which |= at_least(entered.c.notation, numbers)
        if any(reference.title for reference in references):
            which |= entered.c.kind == "law"
        return cls(
            load_issued(connection, which, recorded | at_least(outgoing.c.notation, numbers))
        )

    def candidates(self, reference: Reference) -> list[IssuedResolution]:
        """Return the acts of every issuer that have this number or name, in this year."""
        acts = self._by_number.get(reference.notation, [])
        if not acts and reference.title:
            laws = self._laws.get(law_name(reference.title), [])
            acts = [law for law in laws if not (law.notation and reference.notation)]
        return [
            act
            for act in acts
            if reference.year in (0, act.day.year)
            or act.day == UNDATED
            or f"/{reference.year}/" in act.notation
        ]


def at_least(column: ColumnElement[Any], values: Collection[object]) -> ColumnElement[bool]:
    """Select the rows with these values, or all rows if the values are too many for a query."""
    if len(values) > MAX_PARAMETERS:
        return true()
    return column.in_(values) if values else false()


def key_conditions(keys: Collection[str]) -> tuple[ColumnElement[bool], ColumnElement[bool]]:
    """Return conditions for at least these entered acts, and these resolutions of sessions."""
    return (
        at_least(entered.c.id, [parse_id(key[1:]) for key in keys if key.startswith("n")]),
        at_least(resolutions.c.id, [parse_id(key) for key in keys if key.isdecimal()]),
    )


def _stage_day(key: ColumnElement[str], stage: Stage) -> ColumnElement[date | None]:
    return select(stages.c.day).filter_by(resolution=key, stage=stage).scalar_subquery()


_ENTERED_KEY = literal("n") + cast(entered.c.id, Text)
_ENTERED = select(
    _stage_day(_ENTERED_KEY, Stage.IN_FORCE),
    _stage_day(_ENTERED_KEY, Stage.EXPIRED),
    _ENTERED_KEY.in_(VOID_KEYS),
    *entered.c["id", "notation", "day", "title"],
    *entered.c["issuer", "kind", "checked", "period_end", "file_name"],
    DOUBTED,
).where((entered.c.notation != "") | (entered.c.file_name != ""))
_RECORDED = (
    select(resolutions.c.id, outgoing.c.notation, outgoing.c.day, texts.c.title)
    .add_columns(*resolutions.c["normative", "effective", "expires"], outgoing.c.state)
    .add_columns(_stage_day(cast(resolutions.c.id, Text), Stage.EXPIRED).label("ends"))
    .add_columns(own_readings.c.expires.label("read"), own_readings.c.period_end)
    .add_columns(OWN_DOUBTED.label("doubted"), _GROUNDLESS.label("groundless"))
    .select_from(KEPT.outerjoin(own_readings, own_readings.c.id == resolutions.c.id))
    .where(NUMBERED)
    .order_by(outgoing.c.day.desc(), outgoing.c.number.desc())
)


def load_issued(
    connection: Connection, which: ColumnElement[bool], recorded: ColumnElement[bool]
) -> Iterator[IssuedResolution]:
    """Yield the entered acts that meet `which`, then the sessions' that meet `recorded`."""
    rows = connection.execute(_ENTERED.where(which).order_by(entered.c.id)).all()
    for begins, ends, is_void, id, notation, issued, title, issuer, *more in rows:
        day, expires = issued or UNDATED, ends and ends - _DAY
        normative = notation.count("/") > 1  # only those have the year in their number
        if normative and issuer and is_district(issuer, day):
            expires = min(expires or date.max, DISTRICT_ACTS_END)
        facts = id, notation, day, title, normative, begins or day, expires
        yield IssuedResolution(
            *facts, State.ANNULLED if is_void else State.ISSUED, False, issuer, *more
        )
    for row in connection.execute(_RECORDED.where(recorded)).all():
        values = row._asdict()
        ends, read = values.pop("ends"), values.pop("read")
        typed = row.expires or (ends and ends - _DAY)
        values |= {"expires": typed or read, "doubted": bool(row.doubted)}
        if typed:
            values["period_end"] = None
        yield IssuedResolution(**values)
