"""Yearly series of numbers. The next one follows from the register, so none is skipped."""

from __future__ import annotations

from datetime import date
from itertools import count
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import func, select

from office.outgoing.tables import codes, outgoing, starts
from office.registers.days import doubt_about

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection

    from hub.meeting.base import Refused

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
USUAL_CODES = {COUNCIL: "HĐND", OFFICE: "VP"}


class Allotment(Struct, frozen=True):
    """A number that is free just now. It is taken only when `issue` commits."""

    series: str
    number: int
    day: date
    code: str = USUAL_CODES[COUNCIL]  # of the issuing body
    drafter: str = ""

    @property
    def notation(self) -> str:
        type = type_of(self.series)
        year = f"{self.day.year}/" if type == NORMATIVE else ""
        signs = (self.code, self.drafter) if type == LETTER else (TYPE_CODES[type], self.code)
        return f"{self.number:02}/{year}{'-'.join(filter(None, signs))}"


def series_of(body: str, type: str) -> str:
    """The council's series are named by their type alone."""
    return type if body == COUNCIL else f"{body}/{type}"


def body_of(series: str) -> str:
    return series.rpartition("/")[0] or COUNCIL


def type_of(series: str) -> str:
    return series.rpartition("/")[2]


def kind_of(series: str) -> str:
    """Return what the paper calls itself."""
    return RESOLUTION if type_of(series) == NORMATIVE else type_of(series)


def codes_of(connection: Connection) -> dict[str, str]:
    return USUAL_CODES | {row.id: row.code for row in connection.execute(select(codes))}


def next_number(connection: Connection, series: str, day: date, drafter: str = "") -> Allotment:
    own, code = {"series": series, "year": day.year}, codes_of(connection)[body_of(series)]
    last = connection.scalar(select(func.max(outgoing.c.number)).filter_by(**own))
    last = max(last or 0, connection.scalar(select(starts.c.last).filter_by(**own)) or 0)
    outside = notations_of(connection, day.year, outgoing.c.number.is_(None))
    following = (Allotment(series, number, day, code, drafter) for number in count(last + 1))
    return next(one for one in following if one.notation not in outside)


def notations_of(connection: Connection, year: int, which: ColumnElement[bool]) -> set[str]:
    return set(connection.scalars(select(outgoing.c.notation).filter_by(year=year).where(which)))


def clock_doubt(connection: Connection, series: str, today: date) -> Refused | None:
    """Say why no number may bear this day. Annulling a wrongly dated paper frees the series."""
    counted = outgoing.c.number.is_not(None), outgoing.c.state != "annulled"
    latest = select(func.max(outgoing.c.day)).where(*counted)
    last = connection.scalar(latest.where(outgoing.c.series == series))
    return doubt_about(connection, today, last=last, latest=connection.scalar(latest))
