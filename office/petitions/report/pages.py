"""The figures on a page, each a link to its list, and the report's files."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from msgspec.structs import replace

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.download import download, make_file
from office.kit.rendering import paper_mark, show
from office.kit.rights import actor_of, may
from office.official.document import Official, Signer
from office.official.files import MAKERS
from office.petitions import records
from office.petitions.links import NONE, list_link, whole_link
from office.petitions.report import figures, paper, wording, workbook
from office.petitions.report.figures import DIMENSIONS, Figures
from office.petitions.report.wording import EVERY_ROUND, OFFICIAL
from office.petitions.rights import KEEP

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask

PATH = f"{records.PATH}/report"


def asked_round(connection: Connection, ask: Ask) -> str | None:
    """Return the round of the address, or else the usual one; None stands for all."""
    if not (typed := ask.query.get("round")):
        return figures.usual_round(connection)
    if typed == EVERY_ROUND:
        return None
    if (round := "" if typed == NONE else typed) not in figures.rounds(connection):
        raise Refused("report.no_such_round")
    return round


def query_of(round: str | None) -> str:
    return urlencode({"round": wording.name_of(round) or NONE})


def round_told(language: str, round: str | None) -> str:
    return round or text(language, "report.every_round" if round is None else "report.no_round")


def page(ask: Ask) -> Response:
    language, by = ask.here.language, ask.query.get("by", "")
    by = by if by in DIMENSIONS else DIMENSIONS[0]
    with ask.site.office.connect() as connection:
        round = asked_round(connection, ask)
        counted = Figures(connection, round, hall_time(ask.now).date(), language)
        lines, last = counted.by(by), wording.last_paper(connection, round)
        values: dict[str, object] = {"summary": counted.summary()}
        values["rounds"] = [*figures.rounds(connection), None]
    values |= {"by": by, "lines": lines, "whole": figures.sum_of(lines, language), "round": round}
    values |= {"paper": last, "under_way": wording.is_under_way(last), "note": _note(ask, round)}
    values |= {"keeps": may(actor_of(ask), KEEP, {}), **_drawing(language, round)}
    return show(ask, "report/figures.html", 200, **values)


def _drawing(language: str, round: str | None) -> dict[str, object]:
    scope = {} if round is None else {"round": round}
    links = {name: list_link(**scope, **its) for name, its in figures.STANDING.items()}
    links |= {name: whole_link(**scope, **its) for name, its in figures.INTAKE.items()}
    return {
        "links": links,
        "wholes": workbook.WHOLES,
        "link": partial(list_link, **scope),
        "results": {it: figures.result_label(language, it) for it in figures.RESULTS},
        "dimensions": DIMENSIONS,
        "query": query_of(round),
        "address_of": lambda it: wording.name_of(it) or NONE,
        "round_told": partial(round_told, language),
        "share": paper.share,
    }


def as_file(ask: Ask) -> Response:
    kind = ask.query.get("kind", "pdf")
    if kind not in (*MAKERS, "xlsx"):
        raise Refused("doors.no_page")
    made = _workbook(ask) if kind == "xlsx" else make_file(MAKERS[kind], _draft(ask))
    return download(ask, made, f"bao-cao-kien-nghi-cu-tri-{hall_time(ask.now):%Y-%m-%d}.{kind}")


def _workbook(ask: Ask) -> bytes:
    language, today = ask.here.language, hall_time(ask.now).date()
    with ask.site.office.connect() as connection:
        round = asked_round(connection, ask)
        sheets = workbook.sheets_of(Figures(connection, round, today, language))
    title = text(language, "report.title")
    return make_file(workbook.as_workbook, title, _note(ask, round), sheets)


def _draft(ask: Ask) -> Official:
    with ask.site.office.connect() as connection:
        round = asked_round(connection, ask)
        made = paper.official_of(connection, round, ask.site.council(), ask.now)
        made = paper.with_annexes(connection, round, made)
    mark = paper_mark(ask.site.at_hand(), OFFICIAL) or text(OFFICIAL, "report.draft")
    unsigned = Signer("chair", text(OFFICIAL, "report.on_behalf"), "")
    return replace(made, mark=mark, signers=(unsigned,))


def _note(ask: Ask, round: str | None) -> str:
    language, now = ask.here.language, hall_time(ask.now)
    dated = text(language, "report.as_of", hour=f"{now:%H:%M}", day=f"{now:%d/%m/%Y}")
    return f"{round_told(language, round)} · {dated}"
