"""The question to the voters' place. A commune sees its own petition and the answer, no more."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, changes_of
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.written import id_in
from office.petitions import records
from office.petitions.evaluation import flow, voters
from office.petitions.evaluation.forms import Word
from office.petitions.evaluation.places import STILL_MERGED, places_of
from office.petitions.evaluation.rights import SPEAK, is_own, spoken_by
from office.petitions.evaluation.tables import voices
from office.petitions.evaluation.undoing import undo
from office.petitions.rights import EVALUATE, KEEP, READ
from office.petitions.rules import Confirmation, State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.rights import Actor
    from office.petitions.evaluation.places import Place

PATH = f"{records.PATH}/confirmations"
PAGE = 50
ON_THE_PAGE = "page"
TOLD = voices.join(petitions, petitions.c.id == voices.c.petition)
STANDS = (petitions.c.state == State.EVALUATED) & STILL_MERGED
OPEN = voices.c.word == Confirmation.ASKED


def every(ask: Ask) -> Response:
    """List what a place is asked, then what it was told. The office sees all places."""
    actor, number = actor_of(ask), max(1, id_in(ask.query.get("page", "")))
    said = voices.c["petition", "place", "word"]
    first = select(
        *said, func.min(voices.c.origin).label("origin"), func.max(voices.c.day).label("day")
    )
    first = first.select_from(TOLD).where(STANDS).group_by(*said)
    mine = (first if _keeps(actor) else first.where(spoken_by(actor))).subquery()
    found = select(mine, *petitions.c["code", "text"]).join(
        petitions, petitions.c.id == mine.c.origin
    )
    found = found.order_by(mine.c.word != Confirmation.ASKED, mine.c.origin.desc())
    with ask.site.office.connect() as connection:
        rows = connection.execute(found.offset((number - 1) * PAGE).limit(PAGE + 1)).all()
    values = {"rows": rows[:PAGE], "more": len(rows) > PAGE, "number": number}
    return show(ask, "evaluation/asked.html", 200, **values)


def page(ask: Ask, form: Word | None = None, refusal: Refused | None = None) -> Response:
    actor, act = actor_of(ask), ask.query.get("done", "")
    with ask.site.office.connect() as connection:
        row, places = _asked(connection, ask)
        accepted = flow.answers_to(connection, row["id"])[:1] if row["result"] else ()
        done = changes_of(connection, act, actor.person)
    values = {
        "petition": row,
        "places": places,
        "answer": accepted[0] if accepted else None,
        "mine": [place for place in places if _may_say(actor, row, place)],
        "form": form or Word(ask.here.language),
        "chosen": id_in(ask.form.get("place", "")),
        "reads": may(actor, READ, row),
        "keeps": _keeps(actor),
        "judges": _judges(actor, row),
        "act": done and act,
    }
    status = 400 if refusal or (form and form.errors) else 200
    return show(ask, "evaluation/confirm.html", status, refusal=refusal, **values)


def answer(ask: Ask) -> Response:
    form = Word(ask.here.language, ask.form)
    try:
        if "undo" in ask.form:
            undo(ask)
            return ask.go(ask.here.path)
        done = act_once(ask, lambda c: _ask(c, ask) if "asks" in ask.form else _say(c, ask, form))
    except Refused as refusal:
        return page(ask, form, refusal)
    return ask.go(f"{ask.here.path}?done={act_key(ask)}") if done else page(ask, form)


def _ask(c: Change, ask: Ask) -> bool:
    row, _ = _asked(c.connection, ask)
    if not _judges(actor_of(ask), row):
        raise Refused("evaluation.not_asked")
    voters.tell(c, row["id"], hall_time(c.now).date(), asking=True)
    return True


def _say(c: Change, ask: Ask, form: Word) -> bool | None:
    (row, places), actor = _asked(c.connection, ask), actor_of(ask)
    place = next((one for one in places if one.id == id_in(ask.form.get("place", ""))), None)
    if place is None or not _may_say(actor, row, place):
        raise Refused("evaluation.not_asked")
    if not form.accepted():
        return None
    said = form.data if _keeps(actor) else form.data | {"way": ON_THE_PAGE}
    voters.record(c, row, place, hall_time(c.now).date(), **said)
    return True


def _asked(connection: Connection, ask: Ask) -> tuple[RowMapping, list[Place]]:
    """Return the petition that bears the answer, and those of its places that the visitor sees."""
    actor, row = actor_of(ask), records.read(connection, id_in(ask.path["id"]))
    row = records.read(connection, row["merged_into"]) if row["merged_into"] else row
    places = places_of(connection, row, hall_time(ask.now).date())
    if not may(actor, READ, row):
        places = [place for place in places if place.kept and _speaks(actor, row, place)]
    if not places:
        raise Refused("doors.no_page")
    return row, places


def _keeps(actor: Actor) -> bool:
    return may(actor, KEEP, {})


def _judges(actor: Actor, row: RowMapping) -> bool:
    return row["state"] == State.EVALUATED and may(actor, EVALUATE, row) and not is_own(actor, row)


def _speaks(actor: Actor, row: RowMapping, place: Place) -> bool:
    return any(may(actor, policy, place) for policy in SPEAK) and not is_own(actor, row)


def _may_say(actor: Actor, row: RowMapping, place: Place) -> bool:
    """The office writes down what voters say unasked, too."""
    heard = _keeps(actor) and not is_own(actor, row)
    asked = bool(place.word) and _speaks(actor, row, place)
    return row["state"] == State.EVALUATED and (heard or asked)
