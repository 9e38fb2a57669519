"""The figures on a page, each a link to its list, and the report's files."""

from functools import partial

from msgspec.structs import replace
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions.links import NONE, list_link, whole_link
from office.casework.petitions.permissions import KEEP, READ_PAPERS
from office.casework.petitions.report import figures, paper, workbook
from office.casework.petitions.report.editions import (
    EVERY_ROUND,
    Reports,
    fingerprint_of_round,
    name_of,
    query_of,
)
from office.casework.petitions.report.figures import DIMENSIONS, Figures
from office.kit.download import download, make_file
from office.kit.rendering import paper_mark, render
from office.kit.rights import actor_of, may
from office.papers.paperwork.drafts import paper_path, say
from office.papers.paperwork.paper import build_paper
from office.text.official.document import Official, Signer
from office.text.official.files import MAKERS
from office.text.official.finishing import finish


def get_round(request: PageRequest) -> str | None:
    """Return the round of the address, or else the usual one; None stands for all."""
    if not (raw_value := request.query.get("round")):
        return figures.usual_round(request.db)
    if raw_value == EVERY_ROUND:
        return None
    if (round := "" if raw_value == NONE else raw_value) not in figures.rounds(request.db):
        raise UserError("report.no_such_round")
    return round


def round_label(language: str, round: str | None) -> str:
    return round or text(language, "report.every_round" if round is None else "report.no_round")


def page(request: PageRequest) -> Response:
    language, by = request.user.language, request.query.get("by", "")
    by = by if by in DIMENSIONS else DIMENSIONS[0]
    round = get_round(request)
    counted = Figures(request.db, round, localtime(request.now).date(), language)
    breakdown, reports = counted.by(by), Reports(request.db, fingerprint_of_round(round))
    values: dict[str, object] = {"summary": counted.summary()}
    values["rounds"] = [*figures.rounds(request.db), None]
    values |= {
        "by": by,
        "breakdown": breakdown,
        "whole": figures.sum_of(breakdown, language),
        "round": round,
    }
    values |= {"reports": reports, "draft_path": paper_path(reports.current_subject)}
    values |= {
        "note": _note(request, round),
        "reads_papers": may(actor_of(request), READ_PAPERS, {}),
    }
    values |= {"keeps": may(actor_of(request), KEEP, {}), **_template_helpers(language, round)}
    return render(request, "report/figures.html", 200, **values)


def _template_helpers(language: str, round: str | None) -> dict[str, object]:
    scope = {} if round is None else {"round": round}
    links = {name: list_link(**scope, **filters) for name, filters in figures.STANDING.items()}
    links |= {name: whole_link(**scope, **filters) for name, filters in figures.INTAKE.items()}
    return {
        "links": links,
        "wholes": workbook.WHOLES,
        "link": partial(list_link, **scope),
        "results": {result: figures.result_label(language, result) for result in figures.RESULTS},
        "dimensions": DIMENSIONS,
        "query": query_of(round),
        "address_of": lambda entry: name_of(entry) or NONE,
        "round_told": partial(round_label, language),
        "share": paper.share,
    }


def as_file(request: PageRequest) -> Response:
    kind = request.query.get("kind", "pdf")
    if kind not in (*MAKERS, "xlsx"):
        raise NotFound
    result = _workbook(request) if kind == "xlsx" else make_file(MAKERS[kind], _draft(request))
    return download(
        request, result, f"bao-cao-kien-nghi-cu-tri-{localtime(request.now):%Y-%m-%d}.{kind}"
    )


def _workbook(request: PageRequest) -> bytes:
    language, today = request.user.language, localtime(request.now).date()
    round = get_round(request)
    sheets = workbook.sheets_of(Figures(request.db, round, today, language))
    title = text(language, "report.title")
    return make_file(workbook.as_workbook, title, _note(request, round), sheets)


def _draft(request: PageRequest) -> Official:
    """Return the report with today's figures, also for those who may not open its page."""
    round = get_round(request)
    reports = Reports(request.db, fingerprint_of_round(round))
    subject = reports.open_subject
    draft = paper.word_report(request, round, reports.before(subject))
    official = finish(build_paper(request.db, subject, draft, request.site.council()).official)
    mark = paper_mark(request.site.at_hand(), paper.OFFICIAL) or say("paperwork.draft")
    unsigned = Signer("chair", say("report.on_behalf"), "")
    return replace(official, mark=mark, signers=(unsigned,), made_at=request.now)


def _note(request: PageRequest, round: str | None) -> str:
    """Return the line that names the round and the time of the figures."""
    language, now = request.user.language, localtime(request.now)
    dated = text(language, "report.as_of", hour=f"{now:%H:%M}", day=f"{now:%d/%m/%Y}")
    return f"{round_label(language, round)} · {dated}"


def redirect_to_paper(request: PageRequest) -> Response:
    reports = Reports(request.db, fingerprint_of_round(get_round(request)))
    subject = reports.last.subject if reports.last else reports.next_subject
    return request.redirect(paper_path(subject))
