"""The question to the voters' place. A commune sees its own petition and the answer, no more."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.clock import localtime
from hub.errors import NotFound, UserError
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.council.workspace_sql import in_workspace
from office.kit.formats import parse_id
from office.kit.paging import paginate
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.petitions import store
from office.petitions.evaluation import operations, voters
from office.petitions.evaluation.forms import Word
from office.petitions.evaluation.permissions import SPEAK, is_own, represented_by
from office.petitions.evaluation.places import STILL_MERGED, places_of
from office.petitions.evaluation.tables import voices
from office.petitions.evaluation.undo import undo
from office.petitions.permissions import EVALUATE, KEEP, READ
from office.petitions.rules import Confirmation, State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.rights import Actor
    from office.petitions.evaluation.places import Place

PATH = f"{store.PATH}/confirmations"
ON_THE_PAGE = "page"
TOLD = voices.join(petitions, petitions.c.id == voices.c.petition)
STANDS = (petitions.c.state == State.EVALUATED) & STILL_MERGED
OPEN = voices.c.word == Confirmation.ASKED


def every(request: PageRequest) -> Response:
    """List what a place is asked, then what it was told. The office sees all places."""
    actor = actor_of(request)
    said = voices.c["petition", "place", "word"]
    first = select(
        *said, func.min(voices.c.origin).label("origin"), func.max(voices.c.day).label("day")
    )
    first = first.select_from(TOLD).where(STANDS).group_by(*said)
    mine = (
        first.where(in_workspace(petitions))
        if _keeps(actor)
        else first.where(represented_by(actor))
    ).subquery()
    query = select(mine, *petitions.c["code", "text"]).join(
        petitions, petitions.c.id == mine.c.origin
    )
    query = query.order_by(mine.c.word != Confirmation.ASKED, mine.c.origin.desc())
    with request.site.office.connect() as connection:
        rows, paginator = paginate(connection, request, query)
    return render(request, "evaluation/asked.html", rows=rows, paginator=paginator)


def page(
    request: PageRequest, form: Word | None = None, refusal: UserError | None = None
) -> Response:
    actor, action = actor_of(request), request.query.get("done", "")
    with request.site.office.connect() as connection:
        row, places = _get_petition(connection, request)
        accepted = operations.answers_to(connection, row["id"])[:1] if row["result"] else ()
        done = undoable_changes(connection, action, actor.person)
    values = {
        "petition": row,
        "places": places,
        "answer": accepted[0] if accepted else None,
        "mine": [place for place in places if _may_say(actor, row, place)],
        "form": form or Word(request.user.language),
        "chosen": parse_id(request.form.get("place", "")),
        "reads": may(actor, READ, row),
        "keeps": _keeps(actor),
        "judges": _judges(actor, row),
        "act": done and action,
    }
    return render(request, "evaluation/confirm.html", refusal=refusal, **values)


def answer(request: PageRequest) -> Response:
    form = Word(request.user.language, request.form)
    try:
        if "undo" in request.form:
            undo(request)
            return request.redirect(request.user.path)
        done = run_idempotent(
            request,
            lambda tx: (
                _ask(tx, request) if "asks" in request.form else _record_response(tx, request, form)
            ),
        )
    except UserError as error:
        return page(request, form, error)
    return (
        request.redirect(f"{request.user.path}?done={submission_key(request)}")
        if done
        else page(request, form)
    )


def _ask(tx: Change, request: PageRequest) -> bool:
    row, _ = _get_petition(tx.connection, request)
    if not _judges(actor_of(request), row):
        raise UserError("evaluation.not_asked")
    voters.notify_places(tx, row["id"], localtime(tx.now).date(), asking=True)
    return True


def _record_response(tx: Change, request: PageRequest, form: Word) -> bool | None:
    (row, places), actor = _get_petition(tx.connection, request), actor_of(request)
    place = next(
        (entry for entry in places if entry.id == parse_id(request.form.get("place", ""))), None
    )
    if place is None or not _may_say(actor, row, place):
        raise UserError("evaluation.not_asked")
    if not form.accepted():
        return None
    said = form.data if _keeps(actor) else form.data | {"way": ON_THE_PAGE}
    voters.record(tx, row, place, localtime(tx.now).date(), **said)
    return True


def _get_petition(connection: Connection, request: PageRequest) -> tuple[RowMapping, list[Place]]:
    """Return the petition that bears the answer, and those of its places that the visitor sees."""
    actor, row = actor_of(request), store.read(connection, parse_id(request.path["id"]))
    row = store.read(connection, row["merged_into"]) if row["merged_into"] else row
    places = places_of(connection, row, localtime(request.now).date())
    if not may(actor, READ, row):
        places = [place for place in places if place.kept and _speaks(actor, row, place)]
    if not places:
        raise NotFound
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
