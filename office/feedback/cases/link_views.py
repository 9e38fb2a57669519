"""The centre's page of a case's links, and the photos that a link may load."""

from typing import Any

from sqlalchemy import Connection, RowMapping
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.assignments.link_panel import LinkPanel, LinkTarget
from office.feedback import store
from office.feedback.answer_links import LINKS
from office.feedback.cases import proof
from office.feedback.cases.roles import hold_of
from office.feedback.mail import OUTBOX
from office.feedback.notifications import code_and_day
from office.feedback.reopening import barred, reserved_for
from office.feedback.tables import answers, photos
from office.kit.changes import Change
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.rendering import render


def _link_target(connection: Connection, request: PageRequest) -> LinkTarget:
    hold = hold_of(request, connection)
    case = hold.case
    return LinkTarget(
        subject=case["id"],
        body=case["body"],
        addressee=case["body"],
        facts=code_and_day(case),
        is_open=bool(case["body"]) and (hold.open or proof.is_missing(case)),
    )


def _check_holder(tx: Change, id: int, holder: str) -> None:
    case = store.read(tx.connection, id)
    if not proof.is_missing(case) and barred(tx.connection, case, holder, tx.now):
        raise UserError(_advice(tx.connection, case, tx.now))


def _advice(connection: Connection, case: RowMapping, now: int) -> str:
    needs_account = reserved_for(connection, case, now)
    return "cases.link_needs_account" if needs_account else "cases.link_needs_other"


LINK_PANEL = LinkPanel(LINKS, OUTBOX, "feedback.notice_link", _link_target, _check_holder)


def page(request: PageRequest, links: dict[str, Any] | None = None) -> Response:
    links = links or LINK_PANEL.context(request)
    with request.site.office.connect() as connection:
        hold = hold_of(request, connection)
        advice = _advice(connection, hold.case, request.now)
    return render(
        request, "cases/link.html", form=links["form"], hold=hold, links=links, advice=advice
    )


def act(request: PageRequest) -> Response:
    return LINK_PANEL.handle(request, page)


def photo(request: PageRequest) -> Response:
    """Send a photo as the centre has passed it, or else only if the body itself took it."""
    with request.site.office.connect() as connection:
        case = hold_of(request, connection).case
        row = store.read(connection, parse_id(request.path["photo"]), photos)
        answer = row["answer"] and store.read(connection, row["answer"], answers)
    is_own = answer and answer["body"] == case["body"]
    digest = row["covered"] or (is_own and row["file"])
    if row["feedback"] != case["id"] or not digest:
        raise NotFound
    return send_file(request, digest, f"{case['code']}-{row['id']}.jpg", inline=True)
