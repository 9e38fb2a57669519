"""Read and write the comments on a draft law, for the office's page and a deputy's own.

The comments are locked once the report that sums them up is submitted for signing.
"""

from functools import partial

from sqlalchemy import Connection, Text, cast, exists, select
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.administration.delegation.bills.articles import article_of, article_order
from office.administration.delegation.bills.forms import CommentForm
from office.administration.delegation.bills.tables import Bill, BillComment, bills, comments
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first, get_or_404
from office.kit.formats import parse_id
from office.kit.forms.views import save_form
from office.kit.rights.groups import OFFICE
from office.kit.shortcuts import or_404
from office.papers.outgoing.operations import STANDING, active_edition
from office.papers.outgoing.tables import outgoing

MAX_COMMENTS = 1000
# Matches the bills whose report is neither waiting to be signed nor issued.
TAKES_COMMENTS = ~exists().where(
    outgoing.c.subject == "bill:" + cast(bills.c.id, Text), outgoing.c.state.in_(STANDING)
)


def subject_of(bill: Bill) -> str:
    """Return the key under which the outgoing register knows a bill's report."""
    return f"bill:{bill.id}"


def get_bill(request: PageRequest, connection: Connection) -> Bill:
    return get_or_404(connection, Bill, parse_id(request.path["id"]))


def get_open_bill(request: PageRequest, connection: Connection) -> Bill:
    """Return the draft law in the URL. Refuse if its report has been submitted."""
    bill = get_bill(request, connection)
    if active_edition(connection, subject_of(bill)):
        raise UserError("bills.locked")
    return bill


def comments_on(connection: Connection, bill: Bill) -> list[BillComment]:
    query = select(comments).filter_by(bill=bill.id).order_by(comments.c.id)
    return sorted(fetch_all(connection, BillComment, query), key=article_order)


def acts_for_office(request: PageRequest) -> bool:
    """Return whether the user enters anybody's comments. A deputy writes only their own."""
    return request.user.path.startswith("/office") and request.user.may(OFFICE)


def may_edit(request: PageRequest, comment: BillComment) -> bool:
    return acts_for_office(request) or comment.owner == request.session.person


def build_form(request: PageRequest, connection: Connection) -> CommentForm:
    comment = _edited(request, connection)
    stored = comment.as_dict() | {"article": article_of(comment)} if comment else None
    form = CommentForm(request.user.language, request.form or None, stored)
    if not acts_for_office(request):
        del form["author"]
    return form


def save_comment(request: PageRequest) -> bool:
    return bool(save_form(request, partial(build_form, request), partial(_save, request)))


def remove_comment(request: PageRequest) -> Response:
    def remove(tx: Change) -> bool:
        get_open_bill(request, tx.connection)
        tx.delete(comments, or_404(_edited(request, tx.connection)).id)
        return True

    run_idempotent(request, remove)
    return request.redirect(request.user.path.removesuffix("/remove"))


def _edited(request: PageRequest, connection: Connection) -> BillComment | None:
    """Return the comment that the query names, if any.

    Raise NotFound unless the user may edit it.
    """
    if "comment" not in request.query:
        return None
    query = select(comments).filter_by(
        id=parse_id(request.query["comment"]), bill=parse_id(request.path["id"])
    )
    comment = fetch_first(connection, BillComment, query)
    return or_404(comment if comment and may_edit(request, comment) else None)


def _save(request: PageRequest, tx: Change, form: CommentForm) -> int:
    """Update the comment that the query names, or add a new one. Return its id."""
    bill = get_open_bill(request, tx.connection)
    number, letter = form.article.data or (None, "")
    values = form.data | {"article": number, "article_letter": letter or None}
    if comment := _edited(request, tx.connection):
        tx.update(comments, comment.id, **values)
        return comment.id
    if len(comments_on(tx.connection, bill)) >= MAX_COMMENTS:
        raise UserError("bills.too_many", limit=MAX_COMMENTS)
    values = {"author": accounts.find(request.site.auth, tx.by.actor).name} | values
    return int(tx.insert(comments, bill=bill.id, owner=tx.by.actor, **values))
