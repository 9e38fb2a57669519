"""What a reporter does with the key. The key is posted, so it stands in no address and no cache."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines
from office.feedback import identity, records, resolving, routing
from office.feedback.links import holder, key_in
from office.feedback.photos.keeping import keep
from office.feedback.public import Eyes, public_case
from office.feedback.receiving import CITIZEN, MOST_PHOTOS, add_photos, typed
from office.feedback.rules import GROUNDS, RATINGS, State, Verdict, check_state
from office.feedback.tables import reporters
from office.kit.changes import change
from office.kit.written import id_in
from portal.following.showing import case_page, draw, found, may_judge, own_page

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from office.kit.changes import Change
    from portal.kit.visit import Visit

ACTS_AN_HOUR = 120  # from one address


def act(visit: Visit) -> Response:
    """Without an act it opens the reporter's own page."""
    key, name = key_in(visit.form.get("key", "")), visit.form.get("act", "")
    with visit.office.connect() as connection:
        row = found(connection, visit.path["code"])
        reporter = holder(connection, identity.key_of(visit.settings), row["id"], key)
    if reporter is None:
        return case_page(visit, row, Eyes.PUBLIC, Refused("following.wrong_key"))
    if name and not reporter["decides"]:
        return own_page(visit, reporter, key, Refused("following.only_first"))
    if name == "doubt" and may_judge(row):
        return _objection_page(visit, row, key)
    try:
        told = _do(visit, row, name) if name in ACTS else ""
    except Refused as refusal:
        if name == "object" and refusal.reason != "feedback.moved_on":
            return _objection_page(visit, row, key, refusal)
        return own_page(visit, reporter, key, refusal)
    return own_page(visit, reporter, key, told=told)


def _do(visit: Visit, row: RowMapping, name: str) -> str:
    visit.limit("acting", ACTS_AN_HOUR)
    photos = _kept(visit) if name == "object" and may_judge(row) else ()
    with change(visit.office, CITIZEN, visit.now) as c:
        if ACTS[name](c, visit.form, records.read(c.connection, row["id"])):
            add_photos(c, row["id"], photos)
    visit.portal.cache.forget(f"/feedback/{row['code']}")
    return name


def _kept(visit: Visit) -> tuple[str, ...]:
    _ground(visit.form)
    if len(visit.photos) > MOST_PHOTOS:
        raise Refused("kit.many_photos", most=MOST_PHOTOS)
    return tuple(keep(visit.office, visit.settings, it, visit.now) for it in visit.photos)


# Each act returns False if it was done before: a form may be sent twice.
def _reply(c: Change, form: dict[str, str], row: RowMapping) -> bool:
    words = form.get("words", "").strip()
    if not words:
        raise Refused("following.no_reply")
    before = select(reporters.c.reply).filter_by(feedback=row["id"], decides=True)
    if row["state"] != State.ASKING and c.connection.scalar(before) == typed(words):
        return False
    routing.resume(c, row["id"], words)
    return True


def _confirm(c: Change, form: dict[str, str], row: RowMapping) -> bool:
    if row["verdict"] == Verdict.SOLVED:
        return False
    if _is_of_first_answer(form, row):
        raise Refused("feedback.moved_on")
    resolving.confirm(c, row["id"])
    return True


def _object(c: Change, form: dict[str, str], row: RowMapping) -> bool:
    if row["verdict"] == Verdict.UNSOLVED or _is_of_first_answer(form, row):
        return False
    resolving.object_to(c, row["id"], _ground(form), form.get("words", "").strip())
    return True


def _rate(c: Change, form: dict[str, str], row: RowMapping) -> bool:
    """One rating for a case, after the reporter's word, whichever it was."""
    rating = id_in(form.get("rating", ""))
    check_state(row, State.ANSWERED, State.DECLINED)
    if not row["verdict"] or rating not in RATINGS:
        raise Refused("feedback.moved_on")
    if row["rating"] is None:
        records.amend(c, row["id"], rating=rating)
    return row["rating"] is None


def _is_of_first_answer(form: dict[str, str], row: RowMapping) -> bool:
    """A page from before the reopening must not judge the second answer."""
    return bool(row["reopened_on"]) and form.get("round") != "2"


def _ground(form: dict[str, str]) -> str:
    if form.get("ground") not in GROUNDS:
        raise Refused("following.no_ground")
    return form["ground"]


def _objection_page(
    visit: Visit, row: RowMapping, key: str, refusal: Refused | None = None
) -> Response:
    with visit.office.connect() as connection:
        due = Deadlines(connection).due("case_again", visit.today).day
        case = public_case(connection, row, visit.today, Eyes.REPORTER)
    return draw(visit, "reopen", refusal, case=case, own={"key": key}, due=due, grounds=GROUNDS)


ACTS: dict[str, Callable[[Change, dict[str, str], RowMapping], bool]] = {
    "reply": _reply,
    "confirm": _confirm,
    "object": _object,
    "rate": _rate,
}
