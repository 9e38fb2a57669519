"""A person comes back: the clerk reads out how it stands, and takes down their reply or verdict."""

from __future__ import annotations

from base64 import b64encode
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.auth.service import DAY
from hub.catalogue import text
from hub.errors import UserError
from office.feedback import answers, dispatch, identity, store
from office.feedback.counter import slips
from office.feedback.counter.tables import visits
from office.feedback.permissions import ANSWER, SCREEN
from office.feedback.public import PublicCase, ViewerKind, main_case, public_case
from office.feedback.rules import GROUNDS, RATINGS, State, Step, format_code
from office.feedback.tables import reporters, steps
from office.kit.acts import run_idempotent
from office.kit.changes import change
from office.kit.files.content import read_stored_file
from office.kit.formats import parse_id
from office.kit.forms.fields import normalize_phone
from office.kit.rendering import render
from office.kit.rights import actor_of, may

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

MOST_WRONG = 5  # for one case and day
SHOWN_PHOTOS = 2  # of each side


def page(request: PageRequest) -> Response:
    """The code alone shows what is public. The slip's number opens what its reporter sees."""
    raw_value = request.form.get("code") or request.query.get("code", "")
    with request.site.office.connect() as connection:
        row = store.by_code(connection, raw_value)
    if row is None:
        return _render_page(request, None, UserError("counter.no_such_code") if raw_value else None)
    if not request.form.get("number", "").strip():
        return _render_page(request, row)
    if error := _check(request, row):
        return _render_page(request, row, error)
    try:
        done = (
            run_idempotent(request, lambda tx: _act(tx, request, row["id"]))
            if "act" in request.form
            else None
        )
    except UserError as refused:
        return _render_page(request, row, refused, known=True)
    return _render_page(request, row, known=True, done=done)


def _check(request: PageRequest, row: RowMapping) -> UserError | None:
    """Every try is recorded, so the refusal is returned: raising it would undo the record."""
    wrong = select(func.count(visits.c.id)).where(visits.c.at > request.now - DAY)
    with change(request.site.office, request.acting_user, request.now) as tx:
        tries = tx.connection.execute(wrong.filter_by(feedback=row["id"], act="wrong"))
        if tries.scalar_one() >= MOST_WRONG:
            return UserError("counter.too_many_tries")
        known = _is_reporter(tx, request, row)
        _record(tx, row["id"], "shown" if known else "wrong")
    return None if known else UserError("counter.wrong_number")


def _is_reporter(tx: Change, request: PageRequest, row: RowMapping) -> bool:
    """The centre may also go by the phone that the reporter has left. That is a look at it."""
    settings = request.site.auth.settings
    seal, raw_value = identity.key_of(settings), request.form["number"]
    if not ((phone := normalize_phone(raw_value)) and may(actor_of(request), SCREEN, row)):
        keys = (slips.key_of(key, row["code"]) for key in seal.with_fallbacks)
        has_slip = any(identity.reporter_by(tx.connection, key) for key in keys)
        return has_slip and slips.is_number(seal, row["code"], raw_value)
    identity.look(tx, settings, row["id"], text("vi", "counter.look_reason"))
    first = select(reporters).filter_by(feedback=row["id"], decides=True)
    reporter = tx.connection.execute(first).mappings().first()
    return bool(reporter and identity.contact_of(tx.connection, settings, reporter).phone == phone)


def _act(tx: Change, request: PageRequest, case: int) -> str:
    action, words = request.form["act"], request.form.get("words", "").strip()
    rating, ground = parse_id(request.form.get("rating", "")), request.form.get("ground", "")
    if action == "confirm":
        if may(actor_of(request), ANSWER, store.read(tx.connection, case)):
            raise UserError("counter.not_own_answer")
        answers.confirm(tx, case, rating if rating in RATINGS else None)
    elif action == "reopen":
        if ground not in GROUNDS:
            raise UserError("counter.no_ground")
        answers.object_to(tx, case, ground, words)
    elif action == "reply" and words:
        dispatch.resume(tx, case, words)
    else:
        raise UserError("counter.no_words")
    _record(tx, case, action)
    return action


def _record(tx: Change, case: int, action: str) -> None:
    payload = {"feedback": case, "person": tx.by.actor, "act": action, "at": tx.now}
    tx.connection.execute(visits.insert().values(payload))


def _render_page(
    request: PageRequest,
    row: RowMapping | None,
    refusal: UserError | None = None,
    *,
    known: bool = False,
    done: str | None = None,
) -> Response:
    with request.site.office.connect() as connection:
        result = (
            _case_context(request, connection, row["id"], known=known) if row else {"case": None}
        )
    values = {
        "typed": request.query | request.form,
        "known": known,
        "done": done,
        "refusal": refusal,
    }
    values |= {"grounds": GROUNDS, "ratings": RATINGS, "today": request.today}
    values["by_phone"] = may(actor_of(request), SCREEN, None)
    return render(request, "counter/visit.html", **values, **result)


def _case_context(
    request: PageRequest, connection: Connection, id: int, *, known: bool
) -> dict[str, object]:
    main = main_case(connection, store.read(connection, id))
    decides = known and main["id"] == id
    query = select(steps.c.text).filter_by(feedback=id, step=Step.ASKED)
    judges = main["state"] in (State.ANSWERED, State.DECLINED) and not main["verdict"]
    case = public_case(
        connection, main, request.today, ViewerKind.REPORTER if decides else ViewerKind.PUBLIC
    )
    return {
        "case": case,
        "pictures": _pictures(request, case),
        "row": main,
        "code": format_code(main["code"]),
        "joined": main["id"] != id,
        "question": decides and main["state"] == State.ASKING and connection.scalar(query),
        "judges": decides and judges,
        "own_answer": may(actor_of(request), ANSWER, main),
    }


def _pictures(request: PageRequest, case: PublicCase) -> list[tuple[str, str]]:
    """They stand in the page, because the clerk may have no right to the case's own addresses."""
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
