"""Collect comments on a draft law, and submit their report for signing."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, Row, RowMapping, Text, cast, exists, select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.base import UserError
from hub.web.requests import PageRequest
from office.delegation.bills.forms import CommentForm
from office.delegation.bills.paper import official_of, say
from office.delegation.bills.register import BILLS, EDIT_COMMENT
from office.delegation.bills.tables import bills, comments
from office.kit.acts import is_resubmission, run_idempotent
from office.kit.changes import Change
from office.kit.download import download, make_file
from office.kit.files.content import send_file
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.kit.rights import actor_of, may, require
from office.kit.rights.groups import OFFICE
from office.kit.shortcuts import get_row_or_404, or_404
from office.kit.today import Todo
from office.kit.workspaces import (
    serves_delegation,
)
from office.official.document import Official
from office.official.files import MAKERS
from office.outgoing.issuers import delegation_signers
from office.outgoing.letters import typeset, with_symbol
from office.outgoing.operations import STANDING, active_edition, submit
from office.outgoing.series import own_series
from office.outgoing.tables import outgoing
from office.petitions.report.submission import SERIES, as_submission, chosen_signer
from office.registers.books import paper_mark
from office.signing.issuing import load_issuing

MAX_COMMENTS = 1000
MAX_TODOS = 20


def detail(request: PageRequest) -> Response:
    """Show a draft law, and add a comment or change the one in the query."""
    if save_form(request, partial(_form, request), partial(_save, request)):
        return request.redirect(request.user.path)
    with request.site.office.connect() as connection:
        bill = _bill(request, connection)
        form = _form(request, connection)
        rows = _comments(connection, bill)
        paper = active_edition(connection, _subject(bill))
    return render_form(
        request,
        form,
        "bills/detail.html",
        bill=bill,
        comments=rows,
        paper=paper,
        issuing=load_issuing(request, paper.id) if paper else None,
        edited=parse_id(request.query.get("comment", "")),
        may_edit=partial(may, actor_of(request), EDIT_COMMENT),
        seen=fingerprint_of(official_of(bill, rows, request.site.council())),
        signers=delegation_signers(request),
        files=BILLS.attachments.panel(request, bill),
    )


def remove_comment(request: PageRequest) -> Response:
    def remove(tx: Change) -> int:
        bill = _open_bill(request, tx.connection)
        tx.delete(comments, or_404(_edited(request, tx.connection))["id"])
        return int(bill["id"])

    return request.redirect(f"{BILLS.path}/{run_idempotent(request, remove)}")


def report_file(request: PageRequest) -> Response:
    kind = "docx" if request.query.get("as") == "docx" else "pdf"
    with request.site.office.connect() as connection:
        bill = _bill(request, connection)
        paper = active_edition(connection, _subject(bill))
        official = official_of(bill, _comments(connection, bill), request.site.council())
    name = f"gop-y-du-thao-luat-{bill['id']}.{kind}"
    if paper:
        return send_file(request, getattr(paper, kind), name)
    signers = tuple(delegation_signers(request).values())[:1]
    draft = replace(official, signers=signers, mark=say("report.draft"), made_at=request.now)
    return download(request, make_file(MAKERS[kind], draft), name)


def submit_report(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        bill = _bill(request, connection)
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
        return submit(tx, as_submission(official, files, _subject(bill), path), tx.by.actor)

    run_idempotent(request, lock)
    return request.redirect(path)


def paper_page(request: PageRequest, paper: Row[Any]) -> str | None:
    if not (paper.link.startswith(f"{BILLS.path}/") and serves_delegation(request)):
        return None
    bill = select(bills.c.id).filter_by(id=parse_id(paper.link.rpartition("/")[2]))
    with request.site.office.connect() as connection:
        return paper.link if connection.scalar(bill) else None


def today(request: PageRequest) -> Iterator[Todo]:
    """The Office owes each report; a member is asked until they comment or the day has passed."""
    if not serves_delegation(request):
        return
    yield from BILLS.importer.today(request)
    subject = "bill:" + cast(bills.c.id, Text)
    query = select(bills).where(
        ~exists().where(outgoing.c.subject == subject, outgoing.c.state.in_(STANDING))
    )
    if not request.user.may(OFFICE):
        answered = select(comments.c.bill).filter_by(owner=request.session.person)
        query = query.where(bills.c.id.not_in(answered), bills.c.due >= request.today)
    with request.site.office.connect() as connection:
        rows = connection.execute(query.order_by(bills.c.due.desc()).limit(MAX_TODOS)).all()
    t = partial(text, request.user.language)
    for row in rows:
        yield Todo(
            title=t("bills.todo", title=row.title),
            path=f"{BILLS.path}/{row.id}",
            act=t("registers.open"),
            due=row.due,
        )


def _subject(bill: RowMapping) -> str:
    return f"bill:{bill['id']}"


def _bill(request: PageRequest, connection: Connection) -> RowMapping:
    return get_row_or_404(connection, bills, parse_id(request.path["id"]))


def _open_bill(request: PageRequest, connection: Connection) -> RowMapping:
    bill = _bill(request, connection)
    if active_edition(connection, _subject(bill)):
        raise UserError("bills.locked")
    return bill


def _comments(connection: Connection, bill: RowMapping) -> Sequence[Row[Any]]:
    query = select(comments).filter_by(bill=bill["id"])
    return connection.execute(query.order_by(comments.c.article.nulls_first(), comments.c.id)).all()


def _as_seen(request: PageRequest, connection: Connection) -> Official:
    bill = _open_bill(request, connection)
    rows = _comments(connection, bill)
    official = official_of(bill, rows, request.site.council())
    if not rows:
        raise UserError("bills.no_comments")
    if fingerprint_of(official) != request.form.get("seen"):
        raise UserError("bills.changed")
    return official


def _edited(request: PageRequest, connection: Connection) -> RowMapping | None:
    if "comment" not in request.query:
        return None
    query = select(comments).filter_by(
        id=parse_id(request.query["comment"]), bill=parse_id(request.path["id"])
    )
    return require(actor_of(request), EDIT_COMMENT, connection.execute(query).mappings().first())


def _form(request: PageRequest, connection: Connection) -> CommentForm:
    form = CommentForm(request.user.language, request.form or None, _edited(request, connection))
    if not request.user.may(OFFICE):  # a member comments in their own name
        del form["author"]
    return form


def _save(request: PageRequest, tx: Change, form: CommentForm) -> int:
    bill = _open_bill(request, tx.connection)
    if row := _edited(request, tx.connection):
        tx.update(comments, row["id"], **form.data)
        return int(row["id"])
    if len(_comments(tx.connection, bill)) >= MAX_COMMENTS:
        raise UserError("bills.too_many", limit=MAX_COMMENTS)
    values = {"author": accounts.find(request.site.auth, tx.by.actor).name} | form.data
    return int(tx.insert(comments, bill=bill["id"], owner=tx.by.actor, **values))
