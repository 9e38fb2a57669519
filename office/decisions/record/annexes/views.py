"""The page of a session's annexes and extracts, and their files.

The page shows nothing of what happened behind closed doors.
"""

from typing import Any

from sqlalchemy import select
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.decisions.record.account import Account
from office.decisions.record.annexes.certification import SUBMIT, SubmitArgs, of_session, papers_of
from office.decisions.record.annexes.contents import Chart, Seats
from office.decisions.record.annexes.extracts import (
    SUBJECT,
    extract_of,
    file_name,
    load_issued_minutes,
    places_of,
    subject_of,
)
from office.decisions.record.annexes.files import PRESS, annex_contents, makers_of, render_drawing
from office.decisions.record.annexes.tables import extracts
from office.decisions.record.loader import account_for
from office.decisions.record.minutes.files import final_paragraphs
from office.decisions.record.minutes.paper import recipients_in
from office.decisions.record.minutes.submission import RECIPIENTS_LETTERS
from office.kit.acts import run_idempotent
from office.kit.download import download, make_file
from office.kit.jobs import enqueue
from office.kit.jobs.display import recent_jobs
from office.kit.rendering import render
from office.kit.roles import RECORD_KEEPERS, RECORD_READERS
from office.papers.outgoing.operations import STANDING
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.signing.issuing import chosen_path, load_chosen
from office.sessions.documents.dossiers.paths import item_path
from office.sessions.documents.tables import documents
from office.sessions.session.access import SessionContext, get_session
from office.text.official.files import official_docx, official_pdf

WRITERS = {"pdf": official_pdf, "docx": official_docx}


def index(request: PageRequest) -> Response:
    context = get_session(request)
    account = account_for(request, context.number)
    return render(
        request,
        "annexes/front.html",
        held=context,
        account=account,
        subjects=annex_contents(account, request.user.language),
        issuing=load_chosen(request, of_session(context.number)),
        press=PRESS,
        file_name=file_name,
        **_extract_values(request, context, account),
    )


def paper_page(request: PageRequest, paper: OutgoingPaper) -> str | None:
    """Return this page's address for an extract, if the user may read the session's record."""
    may_read = request.user.roles_in(paper.session) & RECORD_READERS
    return chosen_path(paper) if may_read and paper.subject.startswith(SUBJECT) else None


def _extract_values(
    request: PageRequest, context: SessionContext, account: Account
) -> dict[str, Any]:
    """Return the template's values for extracts. `due` has those that the user may submit."""
    filed = select(*extracts.c["item", "vote"]).filter_by(session=context.number)
    source = load_issued_minutes(request.db, context.number)
    filed_rows = request.db.execute(filed.join(documents, documents.c.id == extracts.c.document))
    dossiers = {(item, vote): item_path(context.number, item) for item, vote in filed_rows}
    papers, jobs = (
        papers_of(request.db, account, source),
        recent_jobs(request.db, request, [SUBMIT], session=context.number),
    )
    sent = {decision for decision, paper in papers.items() if paper.state in STANDING}
    wanted = account.decisions if source.paper and context.roles & RECORD_KEEPERS else ()
    due = {decision: subject_of(source, decision) for decision in wanted if decision not in sent}
    signers = places_of(account, source, request.user.language)["secretary"]
    values = {"source": source, "dossiers": dossiers, "papers": papers, "due": due, "jobs": jobs}
    return values | {"signers": signers}


def certify(request: PageRequest) -> Response:
    """Queue the submission of the ticked extracts. The job checks each again."""
    context, subjects = get_session(request), list(request.form_lists.get("extract", ()))
    if not context.roles & RECORD_KEEPERS:
        raise UserError("doors.not_allowed")
    if not subjects:
        raise UserError("annexes.none_ticked")
    link, secretary = f"{context.path}/annexes#extracts", request.form.get("secretary", "")
    recipients = recipients_in(within(request.form.get("recipients", ""), RECIPIENTS_LETTERS))
    args = SubmitArgs(context.number, tuple(subjects), link, secretary, recipients)
    run_idempotent(
        request, lambda tx: enqueue(tx.connection, SUBMIT, args, owner=request.session.person)
    )
    return request.redirect(link)


def file(request: PageRequest) -> Response:
    name = request.path["file"]
    account = account_for(request, get_session(request).number)
    if make := makers_of(account, request.user.language).get(name):
        return download(request, make_file(make), name)
    raise NotFound


def picture(request: PageRequest) -> Response:
    name = request.path["file"]
    subjects = annex_contents(
        account_for(request, get_session(request).number), request.user.language
    )
    for entry in (
        element
        for subject in subjects
        for section in subject.sections
        for element in section.contents
    ):
        if isinstance(entry, Seats | Chart) and f"{entry.name}.png" == name:
            return download(request, make_file(render_drawing, entry), name, inline=True)
    raise NotFound


def extract(request: PageRequest) -> Response:
    session, settings = get_session(request).number, request.site.auth.settings
    account = account_for(request, session)
    name, _, kind = request.path["file"].rpartition(".")
    decision = next(
        (entry for entry in account.decisions if file_name(account, entry) == name), None
    )
    if decision is None or kind not in WRITERS:
        raise NotFound
    source = load_issued_minutes(request.db, session)
    lines = final_paragraphs(settings, request.site.office, session, account)
    paper = extract_of(account, decision, lines, source, settings.language)
    return download(request, make_file(WRITERS[kind], paper), request.path["file"])
