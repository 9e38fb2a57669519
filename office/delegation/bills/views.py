"""Collect comments on a draft law, and submit their report for signing."""

from collections.abc import Iterator
from functools import partial
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, Row, select
from starlette.responses import Response

from hub.catalogue import text
from hub.meeting.base import UserError
from hub.web.access import DEPUTIES
from hub.web.requests import PageRequest
from office.delegation.bills.articles import article_of
from office.delegation.bills.comments import (
    TAKES_COMMENTS,
    acts_for_office,
    build_form,
    comments_on,
    get_bill,
    get_open_bill,
    may_edit,
    save_comment,
    subject_of,
)
from office.delegation.bills.paper import official_of, say
from office.delegation.bills.register import BILLS, OWN
from office.delegation.bills.tables import bills, comments
from office.kit.acts import is_resubmission, run_idempotent
from office.kit.changes import Change
from office.kit.download import download, make_file
from office.kit.files.content import send_file
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.forms.views import render_form
from office.kit.today import Todo
from office.kit.workspaces import (
    serves_delegation,
)
from office.official.document import Official
from office.official.files import MAKERS
from office.outgoing.issuers import delegation_signers
from office.outgoing.letters import typeset, with_symbol
from office.outgoing.operations import active_edition, submit
from office.outgoing.series import own_series
from office.petitions.report.submission import SERIES, as_submission, chosen_signer
from office.registers.books import paper_mark
from office.signing.issuing import load_issuing

MAX_TODOS = 20


def detail(request: PageRequest) -> Response:
    """Show a draft law, and add a comment or change the one in the query."""
    if save_comment(request):
        return request.redirect(request.user.path)
    with request.site.office.connect() as connection:
        bill = get_bill(request, connection)
        form = build_form(request, connection)
        rows = comments_on(connection, bill)
        paper = active_edition(connection, subject_of(bill))
    return render_form(
        request,
        form,
        "bills/detail.html",
        bill=bill,
        comments=rows,
        paper=paper,
        issuing=load_issuing(request, paper.id) if paper else None,
        edited=parse_id(request.query.get("comment", "")),
        may_edit=partial(may_edit, request),
        article_of=article_of,
        seen=fingerprint_of(official_of(bill, rows, request.site.council())),
        signers=delegation_signers(request),
        files=BILLS.attachments.panel(request, bill),
    )


def report_file(request: PageRequest) -> Response:
    kind = "docx" if request.query.get("as") == "docx" else "pdf"
    with request.site.office.connect() as connection:
        bill = get_bill(request, connection)
        paper = active_edition(connection, subject_of(bill))
        official = official_of(bill, comments_on(connection, bill), request.site.council())
    name = f"gop-y-du-thao-luat-{bill['id']}.{kind}"
    if paper:
        return send_file(request, getattr(paper, kind), name)
    signers = tuple(delegation_signers(request).values())[:1]
    draft = replace(official, signers=signers, mark=say("report.draft"), made_at=request.now)
    return download(request, make_file(MAKERS[kind], draft), name)


def submit_report(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        bill = get_bill(request, connection)
        path = f"{BILLS.path}/{bill['id']}"
        if is_resubmission(connection, request):
            return request.redirect(path)
        official = _as_seen(request, connection)
    signer = chosen_signer(request, delegation_signers(request))
    official = replace(official, signers=(signer,), mark=paper_mark(request), made_at=request.now)
    official = with_symbol(request.site.office, official, own_series(SERIES))
    files = typeset(request.site.office, request.site.auth.settings, official, make_file)

    def lock(tx: Change) -> int:
        _as_seen(request, tx.connection)
        return submit(tx, as_submission(official, files, subject_of(bill), path), tx.by.actor)

    run_idempotent(request, lock)
    return request.redirect(path)


def paper_page(request: PageRequest, paper: Row[Any]) -> str | None:
    if not (paper.link.startswith(f"{BILLS.path}/") and serves_delegation(request)):
        return None
    bill = select(bills.c.id).filter_by(id=parse_id(paper.link.rpartition("/")[2]))
    with request.site.office.connect() as connection:
        return paper.link if connection.scalar(bill) else None


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each report that the Office owes, or each comment that a deputy owes."""
    in_office = request.user.path.startswith("/office")
    if not (serves_delegation(request) if in_office else request.user.may(DEPUTIES)):
        return
    if in_office:
        yield from BILLS.importer.today(request)
    query = select(bills).where(TAKES_COMMENTS)
    if not acts_for_office(request):
        answered = select(comments.c.bill).filter_by(owner=request.session.person)
        query = query.where(bills.c.id.not_in(answered), bills.c.due >= request.today)
    with request.site.office.connect() as connection:
        rows = connection.execute(query.order_by(bills.c.due.desc()).limit(MAX_TODOS)).all()
    t = partial(text, request.user.language)
    for row in rows:
        yield Todo(
            title=t("bills.todo", title=row.title),
            path=f"{BILLS.path if in_office else OWN}/{row.id}",
            act=t("registers.open"),
            due=row.due,
        )


def _as_seen(request: PageRequest, connection: Connection) -> Official:
    bill = get_open_bill(request, connection)
    rows = comments_on(connection, bill)
    official = official_of(bill, rows, request.site.council())
    if not rows:
        raise UserError("bills.no_comments")
    if fingerprint_of(official) != request.form.get("seen"):
        raise UserError("bills.changed")
    return official
