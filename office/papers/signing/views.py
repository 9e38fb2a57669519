"""The list of papers that wait, a paper's files, and the page that checks signatures."""

from functools import partial

from sqlalchemy import select
from starlette.responses import Response

from hub.auth.accounts import standing_roles
from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.kit.changes import change
from office.kit.download import download, make_file
from office.kit.files.content import hash_chunks, send_file
from office.kit.notices import notify
from office.kit.processes import apart
from office.papers.outgoing.lists import waiting_context
from office.papers.outgoing.operations import State, give_back, signed_by
from office.papers.outgoing.recipients import Delivery, with_delivery
from office.papers.outgoing.tables import outgoing
from office.papers.outgoing.today import waiting
from office.papers.registers.books import OUT, WAITING
from office.papers.registers.permissions import OVERSEE
from office.papers.signing.access import REASON, ask_reason, page, signing_of
from office.papers.signing.issuing import signable
from office.papers.signing.mobile.views import phone_status
from office.papers.signing.papers import (
    AWAITING_SIGNATURE,
    ISSUERS,
    SIGNERS,
    SignablePaper,
    paper_of,
)
from office.papers.signing.preview import signed_page
from office.papers.signing.report import Report
from office.papers.signing.verification import check_pdf

RECENT = 20


def list_waiting(request: PageRequest) -> Response:
    issued = signable(request, outgoing.c.state == State.ISSUED, most=RECENT)[::-1]
    by_id = {paper.row.id: paper for paper in signable(request, AWAITING_SIGNATURE)}
    return page(
        request,
        "list",
        tab="waiting",
        current_tab=WAITING,
        signable=by_id,
        issued=issued,
        phone_status=phone_status(request),
        unsent=_unsent(request, issued),
        **waiting_context(request, by_id, [id for id, paper in by_id.items() if paper.may_sign]),
    )


def _unsent(request: PageRequest, among: list[SignablePaper]) -> list[int]:
    """Return the ids of the issued papers that the user has yet to send, the oldest first."""
    ids = [paper.row.id for paper in among if paper.roles & ISSUERS]
    query = select(outgoing.c.id).where(outgoing.c.id.in_(ids), with_delivery(Delivery.UNSENT))
    return sorted(request.db.scalars(query))


def count(request: PageRequest) -> int:
    """Count the papers that wait for the user, as a signer or as a keeper of the register."""
    own = [
        paper
        for paper in signable(request, AWAITING_SIGNATURE)
        if paper.may_sign or paper.may_issue
    ]
    return len(own) + waiting(request, besides=[paper.row.id for paper in own])


def as_pdf(request: PageRequest) -> Response:
    paper = paper_of(request, request.path["id"])
    return send_file(request, paper.pdf, f"{paper.row.notation} {paper.title}.pdf", inline=True)


def as_picture(request: PageRequest) -> Response:
    pdf = signing_of(request).read(paper_of(request, request.path["id"]).pdf)
    return download(request, make_file(signed_page, pdf), "trang-ky.png", inline=True)


def _path_for_owner(request: PageRequest, paper: SignablePaper) -> str:
    """Return the signers' page of a paper, or the register's for an owner who signs nothing."""
    owner = paper.row.owner
    roles = (request.site.roles_of(owner) | standing_roles(request.site.auth, owner)) & OVERSEE.all
    return f"{OUT}/{paper.row.id}" if roles and not roles & SIGNERS else paper.path


def send_back(request: PageRequest) -> Response:
    paper, reason = paper_of(request, request.path["id"]), request.form.get("reason", "")
    if not paper.may_return:
        raise UserError("signing.not_your_turn", title=paper.title)
    ask = partial(ask_reason, request, paper.title, paper.path, takes_back=paper.is_own)
    if not request.form:
        return ask()
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            give_back(tx, paper.row.id, within(reason, REASON))
            if paper.row.owner not in {paper.person, *signed_by(tx.connection, paper.row.id)}:
                notify(
                    tx.connection,
                    paper.row.owner,
                    "signing.notice_returned",
                    tx.now,
                    link=_path_for_owner(request, paper),
                    title=paper.title,
                )
    except UserError as error:
        return ask(refusal=error)
    return request.redirect(paper.path)


def check_own(request: PageRequest) -> Response:
    paper = paper_of(request, request.path["id"])
    return _show_report(request, paper.title, signing_of(request).read(paper.pdf))


def check_any(request: PageRequest) -> Response:
    if request.upload and request.upload.content:
        return _show_report(request, request.upload.name, request.upload.content)
    return page(
        request, "check", report=None, refusal=UserError("signing.no_pdf") if request.form else None
    )


def _show_report(request: PageRequest, name: str, pdf: bytes) -> Response:
    """Show the report on a PDF, with a warning if it is a paper of ours that was annulled."""
    report = apart(Report, check_pdf, pdf, request.site.auth.settings)
    query = select(outgoing.c.notation).filter_by(pdf=hash_chunks([pdf]), by_hand=False)
    annulled = request.db.scalar(query.filter_by(state=State.ANNULLED))
    return page(request, "check", report=report, name=name, annulled=annulled)
