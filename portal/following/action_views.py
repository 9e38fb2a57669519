"""What a reporter does with the key. The key is posted, so it stands in no address and no cache."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from db.engine import write
from hub.errors import UserError
from hub.web.typed_text import within
from office.citizen_inbox.receipts import checked_case, reader_of_report
from office.deadlines.calculator import Deadlines
from office.feedback import additions, answers, dispatch, identity, store
from office.feedback.intake import CITIZEN, LONGEST_WORDS, MOST_PHOTOS, add_photos, clean_input
from office.feedback.links import holder, key_in
from office.feedback.photos.storage import store_photo
from office.feedback.public import ViewerKind, public_case
from office.feedback.rules import GROUNDS, RATINGS, State, Verdict, check_state
from office.feedback.tables import reporters
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.zalo.consent import agree, stop
from portal.following.rendering import case_page, draw, get_case, may_judge, reporter_page

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from office.kit.changes import Change
    from portal.kit.requests import PortalRequest

ACTS_AN_HOUR = 120  # from one address


def act(request: PortalRequest) -> Response:
    """Without an act it opens the reporter's own page."""
    key, name = key_in(request.form.get("key", "")), request.form.get("act", "")
    with request.office.connect() as connection:
        row = get_case(connection, request.path["code"])
        reporter = holder(connection, identity.key_of(request.settings), row["id"], key)
    if reporter is None:
        return case_page(request, row, ViewerKind.PUBLIC, UserError("following.wrong_key"))
    if name in ("zalo_agree", "zalo_stop"):
        return _choose_zalo(request, reporter, key, name)
    if name and not reporter["decides"]:
        return reporter_page(request, reporter, key, UserError("following.only_first"))
    if name == "doubt" and may_judge(row):
        return _objection_page(request, row, reporter, key)
    if name == "add":
        return _add(request, reporter, key)
    try:
        message = _do(request, row, name) if name in ACTS else ""
    except UserError as error:
        if name == "object" and error.reason != "feedback.moved_on":
            return _objection_page(request, row, reporter, key, error)
        return reporter_page(request, reporter, key, error)
    return reporter_page(request, reporter, key, told=message)


def _add(request: PortalRequest, reporter: RowMapping, key: str) -> Response:
    case = reporter["feedback"]
    try:
        request.limit("acting", ACTS_AN_HOUR)
        if request.photos:  # or a refused photo would still fill the disk
            with request.office.connect() as connection:
                additions.check_room(connection, case)
        photos = _store_photos(request)
        with change(request.office, CITIZEN, request.now) as tx:
            additions.add(tx, case, request.form.get("words", ""), photos)
    except UserError as error:
        return reporter_page(request, reporter, key, error)
    return reporter_page(request, reporter, key, told="add")


def _choose_zalo(request: PortalRequest, reporter: RowMapping, key: str, name: str) -> Response:
    recipient = identity.zalo_recipient(reporter["id"])
    phone = request.form.get("phone", "")
    try:
        request.limit("acting", ACTS_AN_HOUR)
        with write(request.office) as connection:
            if name == "zalo_stop":
                stop(connection, [recipient])
            else:
                agree(connection, request.settings, recipient, phone, request.now)
    except UserError as error:
        return reporter_page(request, reporter, key, error)
    return reporter_page(request, reporter, key, told=name)


def _do(request: PortalRequest, row: RowMapping, name: str) -> str:
    request.limit("acting", ACTS_AN_HOUR)
    within(request.form.get("words", ""), LONGEST_WORDS)
    photos: tuple[str, ...] = ()
    if name == "object" and may_judge(row):
        _ground(request.form)
        photos = _store_photos(request)
    with change(request.office, CITIZEN, request.now) as tx:
        if ACTS[name](tx, request.form, store.read(tx.connection, row["id"])):
            add_photos(tx, row["id"], photos)
    request.portal.cache.forget(f"/feedback/{row['code']}")
    return name


def _store_photos(request: PortalRequest) -> tuple[str, ...]:
    if len(request.photos) > MOST_PHOTOS:
        raise UserError("kit.many_photos", most=MOST_PHOTOS)
    return tuple(
        store_photo(request.office, request.settings, photo, request.now, for_citizen=True)
        for photo in request.photos
    )


# Each act returns False if it was done before: a form may be sent twice.
def _reply(tx: Change, form: dict[str, str], row: RowMapping) -> bool:
    words = form.get("words", "").strip()
    if not words:
        raise UserError("following.no_reply")
    before = select(reporters.c.reply).filter_by(feedback=row["id"], decides=True)
    if row["state"] != State.ASKING and tx.connection.scalar(before) == clean_input(words):
        return False
    dispatch.resume(tx, row["id"], words)
    return True


def _confirm(tx: Change, form: dict[str, str], row: RowMapping) -> bool:
    if row["verdict"] == Verdict.SOLVED:
        return False
    if _is_of_first_answer(form, row):
        raise UserError("feedback.moved_on")
    answers.confirm(tx, row["id"])
    return True


def _object(tx: Change, form: dict[str, str], row: RowMapping) -> bool:
    if row["verdict"] == Verdict.UNSOLVED or _is_of_first_answer(form, row):
        return False
    answers.object_to(tx, row["id"], _ground(form), form.get("words", "").strip())
    return True


def _rate(tx: Change, form: dict[str, str], row: RowMapping) -> bool:
    """One rating for a case, after the reporter's word, whichever it was."""
    rating = parse_id(form.get("rating", ""))
    check_state(row, State.ANSWERED, State.DECLINED)
    if not row["verdict"] or rating not in RATINGS:
        raise UserError("feedback.moved_on")
    if row["rating"] is None:
        store.amend(tx, row["id"], rating=rating)
    return row["rating"] is None


def _is_of_first_answer(form: dict[str, str], row: RowMapping) -> bool:
    """A page from before the reopening must not judge the second answer."""
    return bool(row["reopened_on"]) and form.get("round") != "2"


def _ground(form: dict[str, str]) -> str:
    if form.get("ground") not in GROUNDS:
        raise UserError("following.no_ground")
    return form["ground"]


def _objection_page(
    request: PortalRequest,
    row: RowMapping,
    reporter: RowMapping,
    key: str,
    error: UserError | None = None,
) -> Response:
    with request.office.connect() as connection:
        due = Deadlines(connection).due("case_again", request.today).day
        reader = reader_of_report(connection, request.settings, reporter)
        case = checked_case(
            reader, public_case(connection, row, request.today, ViewerKind.REPORTER)
        )
    return draw(request, "reopen", error, case=case, own={"key": key}, due=due, grounds=GROUNDS)


ACTS: dict[str, Callable[[Change, dict[str, str], RowMapping], bool]] = {
    "reply": _reply,
    "confirm": _confirm,
    "object": _object,
    "rate": _rate,
}
