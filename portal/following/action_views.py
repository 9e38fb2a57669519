"""What a reporter can do with their case's key.

It is posted, so that it stands in no address and no cache.
"""

from collections.abc import Callable

from sqlalchemy import select
from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.web.typed_text import within
from office.casework.feedback import additions, answers, dispatch, identity, store
from office.casework.feedback.intake import (
    CITIZEN,
    LONGEST_WORDS,
    MOST_PHOTOS,
    add_photos,
    clean_input,
)
from office.casework.feedback.links import find_key_holder, key_in
from office.casework.feedback.photos.storage import store_photo
from office.casework.feedback.public import ViewerKind, public_case
from office.casework.feedback.rules import GROUNDS, RATINGS, State, Verdict, check_state
from office.casework.feedback.tables import FeedbackCase, Reporter, reporters
from office.council.deadlines.calculator import load_deadlines
from office.kit.changes import Change, change
from office.kit.formats import parse_id
from office.kit.zalo.consent import agree, stop
from office.public.citizen_inbox.receipts import checked_case, reader_of_report
from portal.following.rendering import case_page, draw, get_case, may_judge, reporter_page
from portal.kit.requests import PortalRequest

ACTS_AN_HOUR = 120  # from one address


def act(request: PortalRequest) -> Response:
    """Run the action that a reporter's form names. Without one, show the reporter's own page."""
    key, action = key_in(request.form.get("key", "")), request.form.get("act", "")
    case = get_case(request.db, request.path["code"])
    reporter = find_key_holder(request.db, identity.key_of(request.settings), case.id, key)
    if reporter is None:
        return case_page(request, case, ViewerKind.PUBLIC, UserError("following.wrong_key"))
    if action in ("zalo_agree", "zalo_stop"):
        return _choose_zalo(request, reporter, key, action)
    if action and not reporter.decides:
        return reporter_page(request, reporter, key, UserError("following.only_first"))
    # "doubt" only opens the form for an objection; "object" submits it.
    if action == "doubt" and may_judge(case):
        return _objection_page(request, case, reporter, key)
    if action == "add":
        return _add(request, reporter, key)
    try:
        message = _run_action(request, case, action) if action in ACTS else ""
    except UserError as error:
        if action == "object" and error.reason != "feedback.moved_on":
            return _objection_page(request, case, reporter, key, error)
        return reporter_page(request, reporter, key, error)
    return reporter_page(request, reporter, key, done=message)


def _add(request: PortalRequest, reporter: Reporter, key: str) -> Response:
    case_id = reporter.feedback
    try:
        request.limit("acting", ACTS_AN_HOUR)
        if request.photos:  # or a refused photo would still fill the disk
            additions.check_can_add(request.db, case_id)
        photos = _store_photos(request)
        with change(request.office, CITIZEN, request.now) as tx:
            additions.add(tx, case_id, request.form.get("words", ""), photos)
    except UserError as error:
        return reporter_page(request, reporter, key, error)
    return reporter_page(request, reporter, key, done="add")


def _choose_zalo(request: PortalRequest, reporter: Reporter, key: str, action: str) -> Response:
    """Start or stop the reporter's messages by Zalo."""
    recipient = identity.zalo_recipient(reporter.id)
    phone = request.form.get("phone", "")
    try:
        request.limit("acting", ACTS_AN_HOUR)
        with write(request.office) as connection:
            if action == "zalo_stop":
                stop(connection, [recipient])
            else:
                agree(connection, request.settings, recipient, phone, request.now)
    except UserError as error:
        return reporter_page(request, reporter, key, error)
    return reporter_page(request, reporter, key, done=action)


def _run_action(request: PortalRequest, case: FeedbackCase, action: str) -> str:
    """Run one of `ACTS`, store the photos that come with it, and return its name."""
    request.limit("acting", ACTS_AN_HOUR)
    within(request.form.get("words", ""), LONGEST_WORDS)
    photos: tuple[str, ...] = ()
    if action == "object" and may_judge(case):
        _read_ground(request.form)
        photos = _store_photos(request)
    with change(request.office, CITIZEN, request.now) as tx:
        if ACTS[action](tx, request.form, store.get_case(tx.connection, case.id)):
            add_photos(tx, case.id, photos)
    request.portal.cache.forget(f"/feedback/{case.code}")
    return action


def _store_photos(request: PortalRequest) -> tuple[str, ...]:
    if len(request.photos) > MOST_PHOTOS:
        raise UserError("kit.many_photos", most=MOST_PHOTOS)
    return tuple(
        store_photo(request.office, request.settings, photo, request.now, for_citizen=True)
        for photo in request.photos
    )


# Each act returns False if it was done before: a form may be sent twice.
def _reply(tx: Change, form: dict[str, str], case: FeedbackCase) -> bool:
    """Save the reporter's reply to the office's question, and resume the case."""
    words = form.get("words", "").strip()
    if not words:
        raise UserError("following.no_reply")
    before = select(reporters.c.reply).filter_by(feedback=case.id, decides=True)
    if case.state != State.ASKING and tx.connection.scalar(before) == clean_input(words):
        return False
    dispatch.resume(tx, case.id, words)
    return True


def _confirm(tx: Change, form: dict[str, str], case: FeedbackCase) -> bool:
    if case.verdict == Verdict.SOLVED:
        return False
    if _is_about_first_answer(form, case):
        raise UserError("feedback.moved_on")
    answers.confirm(tx, case.id)
    return True


def _object(tx: Change, form: dict[str, str], case: FeedbackCase) -> bool:
    if case.verdict == Verdict.UNSOLVED or _is_about_first_answer(form, case):
        return False
    answers.object_to(tx, case.id, _read_ground(form), form.get("words", "").strip())
    return True


def _rate(tx: Change, form: dict[str, str], case: FeedbackCase) -> bool:
    """Save the reporter's rating. A case gets one, after they have confirmed or objected."""
    rating = parse_id(form.get("rating", ""))
    check_state(case, State.ANSWERED, State.DECLINED)
    if not case.verdict or rating not in RATINGS:
        raise UserError("feedback.moved_on")
    if case.rating is None:
        store.amend(tx, case.id, rating=rating)
    return case.rating is None


def _is_about_first_answer(form: dict[str, str], case: FeedbackCase) -> bool:
    """Return whether the form was drawn before the case was reopened.

    A page from before the reopening must not judge the second answer.
    """
    return bool(case.reopened_on) and form.get("round") != "2"


def _read_ground(form: dict[str, str]) -> str:
    """Return the reason that was chosen for an objection, or raise UserError."""
    if form.get("ground") not in GROUNDS:
        raise UserError("following.no_ground")
    return form["ground"]


def _objection_page(
    request: PortalRequest,
    case: FeedbackCase,
    reporter: Reporter,
    key: str,
    error: UserError | None = None,
) -> Response:
    """Show the form for objecting to an answer, with the deadline that would then apply."""
    due = load_deadlines(request.db).due("case_again", request.today).day
    reader = reader_of_report(request.db, request.settings, reporter)
    shown = checked_case(reader, public_case(request.db, case, request.today, ViewerKind.REPORTER))
    return draw(request, "reopen", error, case=shown, own={"key": key}, due=due, grounds=GROUNDS)


ACTS: dict[str, Callable[[Change, dict[str, str], FeedbackCase], bool]] = {
    "reply": _reply,
    "confirm": _confirm,
    "object": _object,
    "rate": _rate,
}
