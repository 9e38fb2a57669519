"""The page for a reporter who comes back to the counter.

The clerk reads out the status of their report (case), and records their reply to a question or
their verdict on whether it is solved.
"""

from base64 import b64encode

from msgspec.structs import replace
from sqlalchemy import func, select
from starlette.responses import Response

from hub.auth.service import DAY
from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.feedback import answers, dispatch, identity, store
from office.casework.feedback.counter import slips
from office.casework.feedback.counter.tables import visits
from office.casework.feedback.permissions import ANSWER, SCREEN
from office.casework.feedback.public import PublicCase, ViewerKind, for_merged_reporter, public_case
from office.casework.feedback.rules import GROUNDS, RATINGS, State, Step, format_code
from office.casework.feedback.screening.queries import ReporterTexts
from office.casework.feedback.store import main_case
from office.casework.feedback.tables import FeedbackCase, Reporter, reporters, steps
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.database.records import fetch_first
from office.kit.files.content import read_stored_file
from office.kit.formats import parse_id
from office.kit.forms.fields import normalize_phone
from office.kit.rendering import render
from office.kit.rights import actor_of, may

MOST_WRONG = 5  # for one case and day
SHOWN_PHOTOS = 2  # of each side


def page(request: PageRequest) -> Response:
    """Show the case with the typed code, and record what its reporter says.

    The code alone shows what is public. The slip's number opens what the reporter may see.
    """
    raw_value = request.form.get("code") or request.query.get("code", "")
    case = store.find_by_code(request.db, raw_value)
    if case is None:
        return _render_page(request, None, UserError("counter.no_such_code") if raw_value else None)
    if not request.form.get("number", "").strip():
        return _render_page(request, case)
    if error := _verify_reporter(request, case):
        return _render_page(request, case, error)
    if "act" not in request.form:
        return _render_page(request, case, known=True)
    try:
        done = run_idempotent(request, lambda tx: _apply_response(tx, request, case.id))
    except UserError as refused:
        return _render_page(request, case, refused, known=True)
    return _render_page(request, case, known=True, done=done)


def _verify_reporter(request: PageRequest, case: FeedbackCase) -> UserError | None:
    """Check the typed number, and return the refusal if it is wrong or was tried too often.

    Every try is recorded. The refusal is not raised, since that would roll back the record.
    """
    recent_visits = select(func.count(visits.c.id)).where(visits.c.at > request.now - DAY)
    with change(request.site.office, request.acting_user, request.now) as tx:
        tries = tx.connection.execute(recent_visits.filter_by(feedback=case.id, act="wrong"))
        if tries.scalar_one() >= MOST_WRONG:
            return UserError("counter.too_many_tries")
        known = _is_reporter(tx, request, case)
        _log_visit(tx, case.id, "shown" if known else "wrong")
    return None if known else UserError("counter.wrong_number")


def _is_reporter(tx: Change, request: PageRequest, case: FeedbackCase) -> bool:
    """Return whether the typed number identifies the case's reporter.

    It is the slip's number. The centre may also type the reporter's phone number, which is
    recorded as a look at the contact.
    """
    settings = request.site.auth.settings
    seal, raw_value = identity.key_of(settings), request.form["number"]
    phone = normalize_phone(raw_value)
    by_phone = bool(phone) and may(actor_of(request), SCREEN, case)
    if not by_phone:
        keys = (slips.key_of(key, case.code) for key in seal.with_fallbacks)
        has_slip = any(identity.find_reporter_by_key(tx.connection, key) for key in keys)
        return has_slip and slips.is_number(seal, case.code, raw_value)
    identity.look(tx, settings, case.id, text("vi", "counter.look_reason"))
    first = select(reporters).filter_by(feedback=case.id, decides=True)
    reporter = fetch_first(tx.connection, Reporter, first)
    return bool(reporter and identity.contact_of(tx.connection, settings, reporter).phone == phone)


def _apply_response(tx: Change, request: PageRequest, case_id: int) -> str:
    """Record the reporter's confirmation, objection or reply, and return which it was."""
    action, words = request.form["act"], request.form.get("words", "").strip()
    rating, ground = parse_id(request.form.get("rating", "")), request.form.get("ground", "")
    if action == "confirm":
        if may(actor_of(request), ANSWER, store.get_case(tx.connection, case_id)):
            raise UserError("counter.not_own_answer")
        answers.confirm(tx, case_id, rating if rating in RATINGS else None)
    elif action == "reopen":
        if ground not in GROUNDS:
            raise UserError("counter.no_ground")
        answers.object_to(tx, case_id, ground, words)
    elif action == "reply" and words:
        dispatch.resume(tx, case_id, words)
    else:
        raise UserError("counter.no_words")
    _log_visit(tx, case_id, action)
    return action


def _log_visit(tx: Change, case_id: int, action: str) -> None:
    payload = {"feedback": case_id, "person": tx.by.actor, "act": action, "at": tx.now}
    tx.connection.execute(visits.insert().values(payload))


def _render_page(
    request: PageRequest,
    case: FeedbackCase | None,
    refusal: UserError | None = None,
    *,
    known: bool = False,
    done: str | None = None,
) -> Response:
    result = _case_context(request, case.id, known=known) if case else {"case": None}
    values = {
        "typed": request.query | request.form,
        "known": known,
        "done": done,
        "refusal": refusal,
    }
    values |= {"grounds": GROUNDS, "ratings": RATINGS, "today": request.today}
    values["by_phone"] = may(actor_of(request), SCREEN, None)
    return render(request, "counter/visit.html", **values, **result)


def _case_context(request: PageRequest, id: int, *, known: bool) -> dict[str, object]:
    """Return the template's values for a case. `known` says that the reporter is identified."""
    main = main_case(request.db, store.get_case(request.db, id))
    is_first_reporter = known and main.id == id
    question = select(steps.c.text).filter_by(feedback=id, step=Step.ASKED)
    awaits_verdict = main.state in (State.ANSWERED, State.DECLINED) and not main.verdict
    case = public_case(
        request.db,
        main,
        request.today,
        ViewerKind.REPORTER if is_first_reporter else ViewerKind.PUBLIC,
    )
    if known and not is_first_reporter and not main.public:
        case = _with_masked_answers(request, main)
    return {
        "case": case,
        "pictures": _pictures(request, case),
        "row": main,
        "code": format_code(main.code),
        "joined": main.id != id,
        "question": is_first_reporter
        and main.state == State.ASKING
        and request.db.scalar(question),
        "judges": is_first_reporter and awaits_verdict,
        "own_answer": may(actor_of(request), ANSWER, main),
    }


def _with_masked_answers(request: PageRequest, main: FeedbackCase) -> PublicCase:
    """Return a private case for the reporter of a merged one, with nobody named in its answers."""
    case = for_merged_reporter(request.db, main, request.today)
    mask = ReporterTexts(request.db, request, main.id).masked
    masked = (replace(answer, text=mask(answer.text), team="") for answer in case.answers)
    return replace(case, answers=tuple(masked))


def _pictures(request: PageRequest, case: PublicCase) -> list[tuple[str, str]]:
    """Return the first photos from before and after, each with its side and as a data URL.

    They are embedded because the clerk may have no right to the photos' own addresses.
    """
    sides = {"before": case.photos, "after": case.answers[-1].photos if case.answers else ()}
    settings = request.site.auth.settings
    return [
        (
            name,
            "data:image/jpeg;base64,"
            + b64encode(read_stored_file(settings, photo.covered)).decode(),
        )
        for name, side in sides.items()
        for photo in side[:SHOWN_PHOTOS]
    ]
