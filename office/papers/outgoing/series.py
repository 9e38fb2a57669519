"""Yearly series of numbers. The next one follows from the register, so none is skipped.

A typed number is one that another module has recorded for a paper issued outside the register.
"""

import re
from collections.abc import Iterable, Sequence
from datetime import date
from itertools import count

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, func, or_, select

from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    for_delegation,
)
from office.kit.database.records import Record, fetch_all
from office.kit.registry import implementations_of
from office.kit.rights.tables import INSIDE_KINDS, Unit, unit
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.hooks import TYPED_NUMBERS
from office.papers.outgoing.tables import codes, outgoing, starts
from office.papers.registers.days import doubt_about
from office.papers.registers.notation import NumberKey, number_key

MINUTES, RESOLUTION, NORMATIVE, NOTICE = "minutes", "resolution", "normative", "notice"
LETTER, SUMMONS, EXTRACT = "letter", "summons", "extract"
# The types of Decree 30/2020 and two that councils add, the commonest first. A letter has no code.
TYPE_CODES = {
    LETTER: "",
    "report": "BC",
    NOTICE: "TB",
    "invitation": "GM",
    "submission": "TTr",
    "plan": "KH",
    "decision": "QĐ",
    RESOLUTION: "NQ",
    NORMATIVE: "NQ",
    MINUTES: "BB",
    "conclusion": "KL",
    SUMMONS: "GTT",
    "programme": "CTr",
    "transfer": "PC",
    "directive": "CT",
    "statute": "QC",
    "rule": "QyĐ",
    "communique": "TC",
    "guidance": "HD",
    "option": "PA",
    "scheme": "ĐA",
    "project": "DA",
    "contract": "HĐ",
    "telegram": "CĐ",
    "memorandum": "BGN",
    "agreement": "BTT",
    "mandate": "GUQ",
    "introduction": "GGT",
    "leave": "GNP",
    "dispatch": "PG",
    "advice": "PB",
    EXTRACT: "TrS",
}
COUNCIL, OFFICE = "council", "office"
DELEGATION = "delegation"
USUAL_CODES = {
    COUNCIL: "HĐND",
    OFFICE: "VP",
    "standing": "TTHĐND",
    "team": "ĐGS",
    DELEGATION: "ĐĐBQH",
}


class Allotment(Struct, frozen=True):
    """A number that is free just now. It is taken only when `issue` commits."""

    series: str
    number: int
    day: date
    code: str = USUAL_CODES[COUNCIL]  # of the issuing body
    drafter: str = ""
    taken_as: str = ""  # the notation, if the paper got its number before its seal

    @property
    def notation(self) -> str:
        """The number as it is written on the paper, such as `25/2025/NQ-HĐND`."""
        if self.taken_as:
            return self.taken_as
        type = type_of(self.series)
        year = f"{self.day.year}/" if type == NORMATIVE else ""
        signs = (self.code, self.drafter) if type == LETTER else (TYPE_CODES[type], self.code)
        return f"{self.number:02}/{year}{'-'.join(filter(None, signs))}"


def series_of(body: str, type: str) -> str:
    """Return the key of a body's series for a type: `body/type`, or for the council `type`."""
    return type if body == COUNCIL else f"{body}/{type}"


def own_series(type: str) -> str:
    """Return the series of the body for which the running page or job works."""
    return series_of(DELEGATION if for_delegation() else COUNCIL, type)


def workspace_of(series: str) -> str:
    return DELEGATION_WORK if body_of(series) == DELEGATION else COUNCIL_WORK


def body_of(series: str) -> str:
    return series.rpartition("/")[0] or COUNCIL


def type_of(series: str) -> str:
    return series.rpartition("/")[2]


def kind_of(series: str) -> str:
    """Return the type that a paper bears. A normative resolution is simply a resolution."""
    return RESOLUTION if type_of(series) == NORMATIVE else type_of(series)


def title_of(series: str, title: str) -> str:
    """Put the paper's kind before a title that continues it, such as "về việc giám sát"."""
    if not title[:1].islower():
        return title
    return f"{text(LANGUAGES[0], f'outgoing.type_{kind_of(series)}')} {title}"


def issuing_units(connection: Connection) -> dict[str, Unit]:
    """Return the units that can issue papers, by their key, such as `committee:3`.

    A body that exists only once has its kind as key, and its newest unit counts.
    """
    query = select(unit).where(unit.c.kind.in_(INSIDE_KINDS)).order_by(unit.c.id)
    return {
        row.kind if row.kind in USUAL_CODES else f"{row.kind}:{row.id}": row
        for row in fetch_all(connection, Unit, query)
    }


def _usual_codes(connection: Connection) -> dict[str, str]:
    """Return each issuing body's default code.

    A committee or group has its initials, and also its id if another name has the same initials.
    """
    by_body = dict(USUAL_CODES)
    names: dict[str, str] = {}
    for key, body in issuing_units(connection).items():
        words = re.findall(r"\w+", re.sub(r" (?:số|và)\b| HĐND\b\D*$", "", body.name))
        code = "".join(word if word.isdecimal() else word[0] for word in words).upper()
        taken = names.setdefault(normalize_text(code), body.name) != body.name
        by_body.setdefault(key, f"{code}.{body.id}" if taken else code)
    return by_body


def codes_of(connection: Connection) -> dict[str, str]:
    """Return each issuing body's code: the one that the clerk has set, or else its default."""
    return _usual_codes(connection) | {
        row.id: row.code for row in connection.execute(select(codes))
    }


class NumberedPaper(Record, frozen=True):
    id: int
    series: str
    number: int | None
    notation: str
    day: date | None
    state: str
    subject: str


class UsedNumbers:
    """The numbers of one year: in the register, annulled or not, and typed elsewhere."""

    def __init__(self, connection: Connection, day: date, *which: ColumnElement[bool]) -> None:
        self._day = day
        self.codes = codes_of(connection)
        columns = outgoing.c["id", "series", "number", "notation", "day", "state", "subject"]
        self.registered: dict[NumberKey, list[NumberedPaper]] = {}
        query = select(*columns).filter_by(year=day.year).where(*which)
        for paper in fetch_all(connection, NumberedPaper, query):
            for key in self.keys_of(paper.notation, paper.series, paper.number):
                self.registered.setdefault(key, []).append(paper)
        self.typed: set[NumberKey] = set()
        year = date(day.year, 1, 1), date(day.year, 12, 31)
        for typed in implementations_of(TYPED_NUMBERS):
            rows = connection.execute(typed.where(typed.selected_columns.day.between(*year)))
            self.typed.update(self.key_of(row.notation) for row in rows)

    def code_of(self, series: str) -> str:
        """Return the code of a series' body, or the council's if that unit was deleted."""
        return self.codes.get(body_of(series), self.codes[COUNCIL])

    def key_of(self, notation: str) -> NumberKey:
        """Return the key that all spellings of a notation share."""
        return number_key(notation, self.codes.values())

    def keys_of(self, notation: str, series: str, allotted: int | None = None) -> set[NumberKey]:
        """Return the keys under which a paper's number counts as taken.

        One is that of the notation as written. A number that the register `allotted`, or a notation
        of digits alone, also takes that number in `series`, under the body's present code.
        """
        number, counter = key = self.key_of(notation)
        if allotted is None and (counter or not number.isdecimal()):
            return {key}
        present = Allotment(series, allotted or int(number), self._day, self.code_of(series))
        return {key, self.key_of(present.notation)}

    def papers_with(self, notation: str, series: str) -> list[NumberedPaper]:
        keys = self.keys_of(notation, series)
        return [paper for key in keys for paper in self.registered.get(key, ())]

    def is_typed(self, notation: str, series: str) -> bool:
        """Return whether another module has recorded this number outside the register."""
        return not self.typed.isdisjoint(self.keys_of(notation, series))

    def is_free(self, notation: str, series: str) -> bool:
        return not (self.papers_with(notation, series) or self.is_typed(notation, series))

    def first_free(self, series: str, after: int, drafter: str) -> Allotment:
        """Return the series' first unused number above `after`."""
        code = self.code_of(series)
        following = (Allotment(series, n, self._day, code, drafter) for n in count(after + 1))
        return next(entry for entry in following if self.is_free(entry.notation, series))


def next_number(
    connection: Connection, series: str, day: date, drafter: str = "", *, after: int = 0
) -> Allotment:
    """Return the first free number, as if those up to `after` were taken too."""
    return next_numbers(connection, [series], day, drafter, after=after)[0]


def next_numbers(
    connection: Connection,
    series_keys: Sequence[str],
    day: date,
    drafter: str = "",
    *,
    after: int = 0,
) -> list[Allotment]:
    # Annulled numbers are skipped below. Counting on from them would keep a mistyped start.
    highest = select(outgoing.c.series, func.max(outgoing.c.number)).where(
        outgoing.c.series.in_(series_keys),
        outgoing.c.year == day.year,
        outgoing.c.state != "annulled",
    )
    started = select(starts.c.series, starts.c.last).where(
        starts.c.series.in_(series_keys), starts.c.year == day.year
    )
    last = dict.fromkeys(series_keys, after)
    for series, number in connection.execute(started.union(highest.group_by(outgoing.c.series))):
        last[series] = max(last[series], number or 0)
    ahead = (_ahead(series, last[series]) for series in series_keys)
    used = UsedNumbers(connection, day, or_(outgoing.c.number.is_(None), *ahead))
    return [used.first_free(series, last[series], drafter) for series in series_keys]


def _ahead(series: str, last: int) -> ColumnElement[bool]:
    """Match the papers whose number could clash with one that follows `last` in this series."""
    # The other body's series may have had this body's code earlier in the year.
    alike = (outgoing.c.series == series) | (outgoing.c.kind == kind_of(series))
    return alike & (outgoing.c.number > last)


def symbol_of(connection: Connection, series: str, day: date) -> str:
    """Return what follows the number in a notation, such as `TB-TTHĐND`."""
    return next_number(connection, series, day).notation.partition("/")[2]


def check_typed_number(
    connection: Connection, series: str, notation: str, day: date, *, same_paper: Iterable[str] = ()
) -> None:
    """Refuse a number that is annulled or belongs to another paper.

    The clerk may have registered this very paper by hand: then type, number and day agree.
    `same_paper` are typed numbers that the caller allows to be repeated.
    """
    used = UsedNumbers(connection, day)
    for paper in used.papers_with(notation, series):
        if paper.state == "annulled":
            raise UserError("outgoing.number_annulled", number=paper.notation)
        same_drafter = number_key(paper.notation, ()) == number_key(notation, ())
        same_type = kind_of(paper.series) == kind_of(series)
        # Allow only a hand-entered paper of the same day, type and full notation.
        if paper.subject or paper.day != day or not (same_type and same_drafter):
            raise UserError("outgoing.number_used", number=paper.notation)
    repeated = number_key(notation, ()) in {number_key(other, ()) for other in same_paper}
    if used.is_typed(notation, series) and not repeated:
        raise UserError("outgoing.number_typed", number=notation)


def clock_doubt(connection: Connection, series: str, today: date) -> UserError | None:
    """Return why today's date is too doubtful to number a paper with, or None.

    Annulled papers do not count, so annulling a wrongly dated one frees the series.
    """
    counted = outgoing.c.number.is_not(None), outgoing.c.state != "annulled"
    latest = select(func.max(outgoing.c.day)).where(*counted)
    last = connection.scalar(latest.where(outgoing.c.series == series))
    return doubt_about(connection, today, last=last, latest=connection.scalar(latest))
