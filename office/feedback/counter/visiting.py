"""A person comes back: the clerk reads out how it stands, and takes down their reply or verdict."""

from __future__ import annotations

from base64 import b64encode
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.auth.doors import DAY
from hub.catalogue import text
from hub.meeting.base import Refused
from office.feedback import identity, records, resolving, routing
from office.feedback.counter import slips
from office.feedback.counter.tables import visits
from office.feedback.public import Eyes, PublicCase, main_case, public_case
from office.feedback.rights import ANSWER, SCREEN
from office.feedback.rules import GROUNDS, RATINGS, State, Step, in_pairs
from office.feedback.tables import reporters, steps
from office.kit.acts import act_once
from office.kit.changes import change
from office.kit.files.content import read_kept
from office.kit.forms.fields import phone_number
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.written import id_in

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

MOST_WRONG = 5  # for one case and day
SHOWN_PHOTOS = 2  # of each side


def page(ask: Ask) -> Response:
    """The code alone shows what is public. The slip's number opens what its reporter sees."""
    typed = ask.form.get("code") or ask.query.get("code", "")
    with ask.site.office.connect() as connection:
        row = records.by_code(connection, typed)
    if row is None:
        return _show(ask, None, Refused("counter.no_such_code") if typed else None)
    if not ask.form.get("number", "").strip():
        return _show(ask, row)
    if refusal := _check(ask, row):
        return _show(ask, row, refusal)
    try:
        done = act_once(ask, lambda c: _act(c, ask, row["id"])) if "act" in ask.form else None
    except Refused as refused:
        return _show(ask, row, refused, known=True)
    return _show(ask, row, known=True, done=done)


def _check(ask: Ask, row: RowMapping) -> Refused | None:
    """Every try is recorded, so the refusal is returned: raising it would undo the record."""
    wrong = select(func.count(visits.c.id)).where(visits.c.at > ask.now - DAY)
    with change(ask.site.office, ask.by, ask.now) as c:
        tries = c.connection.execute(wrong.filter_by(feedback=row["id"], act="wrong"))
        if tries.scalar_one() >= MOST_WRONG:
            return Refused("counter.too_many_tries")
        known = _is_reporter(c, ask, row)
        _record(c, row["id"], "shown" if known else "wrong")
    return None if known else Refused("counter.wrong_number")


def _is_reporter(c: Change, ask: Ask, row: RowMapping) -> bool:
    """The centre may also go by the phone that the reporter has left. That is a look at it."""
    seal, typed = identity.key_of(ask.site.doors.settings), ask.form["number"]
    if not ((phone := phone_number(typed)) and may(actor_of(ask), SCREEN, row)):
        slip = identity.reporter_by(c.connection, slips.key_of(seal, row["code"]))
        return slip is not None and slips.is_number(seal, row["code"], typed)
    identity.look(c, seal, row["id"], text("vi", "counter.look_reason"))
    first = select(reporters.c.contact).filter_by(feedback=row["id"], decides=True)
    return identity.unsealed(seal, c.connection.scalar(first)).phone == phone


def _act(c: Change, ask: Ask, case: int) -> str:
    act, words = ask.form["act"], ask.form.get("words", "").strip()
    rating, ground = id_in(ask.form.get("rating", "")), ask.form.get("ground", "")
    if act == "confirm":
        if may(actor_of(ask), ANSWER, records.read(c.connection, case)):
            raise Refused("counter.not_own_answer")
        resolving.confirm(c, case, rating if rating in RATINGS else None)
    elif act == "reopen":
        if ground not in GROUNDS:
            raise Refused("counter.no_ground")
        resolving.object_to(c, case, ground, words)
    elif act == "reply" and words:
        routing.resume(c, case, words)
    else:
        raise Refused("counter.no_words")
    _record(c, case, act)
    return act


def _record(c: Change, case: int, act: str) -> None:
    told = {"feedback": case, "person": c.by.actor, "act": act, "at": c.now}
    c.connection.execute(visits.insert().values(told))


def _show(
    ask: Ask,
    row: RowMapping | None,
    refusal: Refused | None = None,
    *,
    known: bool = False,
    done: str | None = None,
) -> Response:
    with ask.site.office.connect() as connection:
        found = _standing(ask, connection, row["id"], known=known) if row else {"case": None}
    values = {"typed": ask.query | ask.form, "known": known, "done": done, "refusal": refusal}
    values |= {"grounds": GROUNDS, "ratings": RATINGS, "today": ask.today}
    values["by_phone"] = may(actor_of(ask), SCREEN, None)
    return show(ask, "counter/visit.html", 400 if refusal else 200, **values, **found)


def _standing(ask: Ask, connection: Connection, id: int, *, known: bool) -> dict[str, object]:
    main = main_case(connection, records.read(connection, id))
    decides = known and main["id"] == id
    asked = select(steps.c.text).filter_by(feedback=id, step=Step.ASKED)
    judges = main["state"] in (State.ANSWERED, State.DECLINED) and not main["verdict"]
    case = public_case(connection, main, ask.today, Eyes.REPORTER if decides else Eyes.PUBLIC)
    return {
        "case": case,
        "pictures": _pictures(ask, case),
        "row": main,
        "code": in_pairs(main["code"]),
        "joined": main["id"] != id,
        "question": decides and main["state"] == State.ASKING and connection.scalar(asked),
        "judges": decides and judges,
        "own_answer": may(actor_of(ask), ANSWER, main),
    }


def _pictures(ask: Ask, case: PublicCase) -> list[tuple[str, str]]:
    """They stand in the page, because the clerk may have no right to the case's own addresses."""
    sides = {"before": case.photos, "after": case.answers[-1].photos if case.answers else ()}
    settings = ask.site.doors.settings
    return [
        (name, f"data:image/jpeg;base64,{b64encode(read_kept(settings, it.covered)).decode()}")
        for name, side in sides.items()
        for it in side[:SHOWN_PHOTOS]
    ]
