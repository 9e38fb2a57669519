"""Collect comments on a draft law."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import select
from starlette.responses import Response

from hub.catalogue import text
from hub.web.access import DEPUTIES
from hub.web.requests import PageRequest
from office.administration.delegation.bills.articles import article_of
from office.administration.delegation.bills.comments import (
    TAKES_COMMENTS,
    acts_for_office,
    build_form,
    comments_on,
    get_bill,
    may_edit,
    save_comment,
    subject_of,
)
from office.administration.delegation.bills.register import BILLS, OWN
from office.administration.delegation.bills.tables import Bill, bills, comments
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.forms.views import render_form
from office.kit.today import Todo
from office.kit.workspaces import (
    serves_delegation,
)
from office.papers.paperwork.store import last_editions

MAX_TODOS = 20


def detail(request: PageRequest) -> Response:
    if save_comment(request):
        return request.redirect(request.user.path)
    bill = get_bill(request, request.db)
    form = build_form(request, request.db)
    rows = comments_on(request.db, bill)
    subject = subject_of(bill)
    editions = last_editions(request.db, [subject])
    return render_form(
        request,
        form,
        "bills/detail.html",
        bill=bill,
        comments=rows,
        subject=subject,
        editions=editions,
        edited=parse_id(request.query.get("comment", "")),
        may_edit=partial(may_edit, request),
        article_of=article_of,
        files=BILLS.attachments.panel(request, bill.as_dict()),
    )


def today(request: PageRequest) -> Iterator[Todo]:
    in_office = request.user.path.startswith("/office")
    if not (serves_delegation(request) if in_office else request.user.may(DEPUTIES)):
        return
    if in_office:
        yield from BILLS.importer.today(request)
    query = select(bills).where(TAKES_COMMENTS)
    if not acts_for_office(request):
        answered = select(comments.c.bill).filter_by(owner=request.session.person)
        query = query.where(bills.c.id.not_in(answered), bills.c.due >= request.today)
    rows = fetch_all(request.db, Bill, query.order_by(bills.c.due.desc()).limit(MAX_TODOS))
    t = partial(text, request.user.language)
    for bill in rows:
        yield Todo(
            title=t("bills.todo", title=bill.title),
            path=f"{BILLS.path if in_office else OWN}/{bill.id}",
            act=t("registers.open"),
            due=bill.due,
        )
