"""The pages that a member opens with card and PIN: the drafts, their files and own comments."""

from sqlalchemy import select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.administration.delegation.bills.articles import article_of
from office.administration.delegation.bills.comments import (
    TAKES_COMMENTS,
    build_form,
    comments_on,
    get_bill,
    may_edit,
    save_comment,
    subject_of,
)
from office.administration.delegation.bills.register import BILLS
from office.administration.delegation.bills.tables import Bill, bills, comments
from office.kit.database.records import fetch_all
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.forms.views import render_form
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.papers.outgoing.operations import active_edition

MAX_LISTED = 100


class _ListedBill(Bill, frozen=True):
    is_open: bool  # for comments


def index(request: PageRequest) -> Response:
    query = select(bills, TAKES_COMMENTS.label("is_open")).order_by(bills.c.due.desc())
    own = select(comments.c.bill).filter_by(owner=request.session.person)
    rows = fetch_all(request.db, _ListedBill, query.limit(MAX_LISTED))
    answered = set(request.db.scalars(own))
    return render(request, "bills/own_list.html", bills=rows, answered=answered)


def detail(request: PageRequest) -> Response:
    if save_comment(request):
        return request.redirect(request.user.path)
    bill = get_bill(request, request.db)
    form = build_form(request, request.db)
    rows = [row for row in comments_on(request.db, bill) if may_edit(request, row)]
    is_locked = active_edition(request.db, subject_of(bill)) is not None
    return render_form(
        request,
        form,
        "bills/own.html",
        bill=bill,
        comments=rows,
        article_of=article_of,
        is_locked=is_locked,
        edited=parse_id(request.query.get("comment", "")),
        files=BILLS.attachments.panel(request, bill.as_dict()).files,
    )


def file(request: PageRequest) -> Response:
    bill = get_bill(request, request.db)
    files = {row.id: row for row in BILLS.attachments.panel(request, bill.as_dict()).files}
    attachment = or_404(files.get(parse_id(request.path["file"])))
    return send_file(request, attachment.file, attachment.name)
