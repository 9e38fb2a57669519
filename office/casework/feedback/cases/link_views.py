"""The centre's page of a case's links, and the photos that a link may load."""

from typing import Any

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.assignments.link_panel import LinkPanel, LinkTarget
from office.casework.feedback import store
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.cases import proof
from office.casework.feedback.cases.roles import get_access
from office.casework.feedback.mail import OUTBOX
from office.casework.feedback.notifications import code_and_day
from office.casework.feedback.photos.storage import photos_of
from office.casework.feedback.reopening import allowed_answerers, why_cannot_answer
from office.casework.feedback.tables import FeedbackCase
from office.kit.changes import Change
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.rendering import render


def _link_target(connection: Connection, request: PageRequest) -> LinkTarget:
    access = get_access(request, connection)
    case = access.case
    return LinkTarget(
        subject=case.id,
        body=case.body,
        addressee=case.body,
        facts=code_and_day(case),
        is_open=bool(case.body) and (access.open or proof.is_missing(case)),
    )


def _check_holder(tx: Change, id: int, holder: str) -> None:
    case = store.get_case(tx.connection, id)
    if not proof.is_missing(case) and why_cannot_answer(tx.connection, case, holder, tx.now):
        raise UserError(_advice(tx.connection, case, tx.now))


def _advice(connection: Connection, case: FeedbackCase, now: int) -> str:
    """Return the catalogue key that says who has to answer a reopened case."""
    needs_account = allowed_answerers(connection, case, now)
    return "cases.link_needs_account" if needs_account else "cases.link_needs_other"


LINK_PANEL = LinkPanel(LINKS, OUTBOX, "feedback.notice_link", _link_target, _check_holder)


def page(request: PageRequest, links: dict[str, Any] | None = None) -> Response:
    links = links or LINK_PANEL.context(request)
    access = get_access(request, request.db)
    advice = _advice(request.db, access.case, request.now)
    return render(
        request, "cases/link.html", form=links["form"], access=access, links=links, advice=advice
    )


def act(request: PageRequest) -> Response:
    return LINK_PANEL.handle(request, page)


def send_photo(request: PageRequest) -> Response:
    """Send the version of a photo that the centre has approved.

    If there is none, send the original only if the body itself took it.
    """
    case = get_access(request, request.db).case
    photo = store.get_photo(request.db, parse_id(request.path["photo"]))
    answer = store.get_answer(request.db, photo.answer) if photo.answer else None
    is_shown = photo in photos_of(request.db, case.id)
    is_own = answer is not None and answer.body == case.body
    digest = photo.covered or (photo.file if is_own else None)
    if not (is_shown and digest):
        raise NotFound
    return send_file(request, digest, f"{case.code}-{photo.id}.jpg", inline=True)
