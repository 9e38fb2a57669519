"""The page of a session's annexes and extracts, and their files. It shows the open part only."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.meeting.base import Refused
from office.documents.dossiers.paths import item_path
from office.documents.tables import documents
from office.kit.acts import act_once
from office.kit.download import download, make_file
from office.kit.jobs import enqueue
from office.kit.jobs.telling import recent_jobs
from office.kit.rendering import show
from office.kit.roles import RECORDING
from office.official.files import official_docx, official_pdf
from office.outgoing.flow import STANDING
from office.record.annexes.certifying import SUBMIT, papers_of
from office.record.annexes.contents import Chart, Seats
from office.record.annexes.extracts import extract_of, file_name, source_of, subject_of
from office.record.annexes.files import PRESS, drawn, makers_of, subjects_of
from office.record.annexes.tables import extracts
from office.record.minutes.files import final_lines
from office.record.reading import account_for
from office.session.visiting import held

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.record.account import Account
    from office.session.visiting import Held

WRITERS = {"pdf": official_pdf, "docx": official_docx}


def front(ask: Ask) -> Response:
    found = held(ask)
    account = account_for(ask, found.number)
    return show(
        ask,
        "annexes/front.html",
        held=found,
        account=account,
        subjects=subjects_of(account, ask.here.language),
        press=PRESS,
        file_name=file_name,
        **_of_extracts(ask, found, account),
    )


def _of_extracts(ask: Ask, found: Held, account: Account) -> dict[str, Any]:
    """`due` holds the subjects of those that the visitor may submit."""
    filed = select(*extracts.c["item", "vote"]).filter_by(session=found.number)
    with ask.site.office.connect() as connection:
        source = source_of(connection, found.number)
        there = connection.execute(filed.join(documents, documents.c.id == extracts.c.document))
        dossiers = {(item, vote): item_path(found.number, item) for item, vote in there}
        papers, jobs = (
            papers_of(connection, account, source),
            recent_jobs(connection, ask, [SUBMIT]),
        )
    sent = {one for one, paper in papers.items() if paper.state in STANDING}
    wanted = account.decisions if source.paper and found.roles & RECORDING else ()
    due = {one: subject_of(source, one) for one in wanted if one not in sent}
    return {"source": source, "dossiers": dossiers, "papers": papers, "due": due, "jobs": jobs}


def certify(ask: Ask) -> Response:
    """Queue the ticked extracts; the job checks each again."""
    found, subjects = held(ask), list(ask.ticked.get("extract", ()))
    if not found.roles & RECORDING:
        raise Refused("doors.not_allowed")
    if not subjects:
        raise Refused("annexes.none_ticked")
    args = {"session": found.number, "subjects": subjects, "link": f"{found.path}/annexes#extracts"}
    act_once(ask, lambda c: enqueue(c.connection, SUBMIT, args, owner=ask.session.person))
    return ask.go(f"{found.path}/annexes#extracts")


def file(ask: Ask) -> Response:
    name = ask.path["file"]
    account = account_for(ask, held(ask).number)
    if make := makers_of(account, ask.here.language).get(name):
        return download(ask, make_file(make), name)
    raise Refused("doors.no_page")


def picture(ask: Ask) -> Response:
    name = ask.path["file"]
    subjects = subjects_of(account_for(ask, held(ask).number), ask.here.language)
    for one in (one for it in subjects for section in it.sections for one in section.contents):
        if isinstance(one, Seats | Chart) and f"{one.name}.png" == name:
            return download(ask, make_file(drawn, one), name, inline=True)
    raise Refused("doors.no_page")


def extract(ask: Ask) -> Response:
    session, settings = held(ask).number, ask.site.doors.settings
    account = account_for(ask, session)
    name, _, kind = ask.path["file"].rpartition(".")
    decision = next((one for one in account.decisions if file_name(account, one) == name), None)
    if decision is None or kind not in WRITERS:
        raise Refused("doors.no_page")
    with ask.site.office.connect() as connection:
        source = source_of(connection, session)
    lines = final_lines(settings, ask.site.office, session, account)
    paper = extract_of(account, decision, lines, source, settings.language)
    return download(ask, make_file(WRITERS[kind], paper), ask.path["file"])
