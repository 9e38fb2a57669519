"""A deputy's own pages, which a card and PIN open: the drafts, their files, and own comments."""

from sqlalchemy import select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.delegation.bills.articles import article_of
from office.delegation.bills.comments import (
    TAKES_COMMENTS,
    build_form,
    comments_on,
    get_bill,
    may_edit,
    save_comment,
    subject_of,
)
from office.delegation.bills.register import BILLS
from office.delegation.bills.tables import bills, comments
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.forms.views import render_form
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.outgoing.operations import active_edition

MAX_LISTED = 100


def index(request: PageRequest) -> Response:
    query = select(bills, TAKES_COMMENTS.label("is_open")).order_by(bills.c.due.desc())
    own = select(comments.c.bill).filter_by(owner=request.session.person)
    with request.site.office.connect() as connection:
        rows = connection.execute(query.limit(MAX_LISTED)).all()
        answered = set(connection.scalars(own))
    return render(request, "bills/own_list.html", bills=rows, answered=answered)


def detail(request: PageRequest) -> Response:
    if save_comment(request):
        return request.redirect(request.user.path)
    with request.site.office.connect() as connection:
        bill = get_bill(request, connection)
        form = build_form(request, connection)
        rows = [row for row in comments_on(connection, bill) if may_edit(request, row)]
        is_locked = active_edition(connection, subject_of(bill)) is not None
    return render_form(
        request,
        form,
        "bills/own.html",
        bill=bill,
        comments=rows,
        article_of=article_of,
        is_locked=is_locked,
        edited=parse_id(request.query.get("comment", "")),
        files=BILLS.attachments.panel(request, bill).files,
    )


def file(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        bill = get_bill(request, connection)
    files = {row.id: row for row in BILLS.attachments.panel(request, bill).files}
    attachment = or_404(files.get(parse_id(request.path["file"])))
    return send_file(request, attachment.file, attachment.name)
