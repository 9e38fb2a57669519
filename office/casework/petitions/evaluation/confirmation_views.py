"""Asks places whether a petition is done. A commune sees only its own petition and the answer.

`voices` stores each place's reply as `word`, which is empty if the place was only informed of the
answer.
"""

from sqlalchemy import Connection, func, select
from starlette.responses import Response

from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.evaluation import operations, voters
from office.casework.petitions.evaluation.forms import ConfirmationForm
from office.casework.petitions.evaluation.permissions import SPEAK, is_own, represented_by
from office.casework.petitions.evaluation.places import STILL_MERGED, Place, places_of
from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.evaluation.undo import undo
from office.casework.petitions.permissions import EVALUATE, KEEP, READ
from office.casework.petitions.rules import Confirmation, State
from office.casework.petitions.tables import Petition, petitions
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change
from office.kit.council.workspace_sql import in_workspace
from office.kit.formats import parse_id
from office.kit.paging import paginate
from office.kit.rendering import render
from office.kit.rights import Actor, actor_of, may

PATH = f"{store.PATH}/confirmations"
ON_THE_PAGE = "page"
VOICES_WITH_PETITION = voices.join(petitions, petitions.c.id == voices.c.petition)
STILL_EVALUATED = (petitions.c.state == State.EVALUATED) & STILL_MERGED
OPEN = voices.c.word == Confirmation.ASKED


def list_page(request: PageRequest) -> Response:
    """List the petitions that a place is asked about, then those it was only told about.

    The office sees all places.
    """
    actor = actor_of(request)
    columns = voices.c["petition", "place", "word"]
    per_place = select(
        *columns, func.min(voices.c.origin).label("origin"), func.max(voices.c.day).label("day")
    )
    per_place = (
        per_place.select_from(VOICES_WITH_PETITION).where(STILL_EVALUATED).group_by(*columns)
    )
    visible = (
        per_place.where(in_workspace(petitions))
        if _is_office(actor)
        else per_place.where(represented_by(actor))
    ).subquery()
    query = select(visible, *petitions.c["code", "text"]).join(
        petitions, petitions.c.id == visible.c.origin
    )
    query = query.order_by(visible.c.word != Confirmation.ASKED, visible.c.origin.desc())
    rows, paginator = paginate(request.db, request, query)
    return render(request, "evaluation/asked.html", rows=rows, paginator=paginator)


def page(
    request: PageRequest, form: ConfirmationForm | None = None, refusal: UserError | None = None
) -> Response:
    actor, action = actor_of(request), request.query.get("done", "")
    petition, places = _get_petition(request.db, request)
    accepted = operations.answers_to(request.db, petition.id)[:1] if petition.result else ()
    done = undoable_changes(request.db, action, actor.person)
    values = {
        "petition": petition,
        "places": places,
        "answer": accepted[0] if accepted else None,
        "mine": [place for place in places if _may_reply(actor, petition, place)],
        "form": form or ConfirmationForm(request.user.language),
        "chosen": parse_id(request.form.get("place", "")),
        "reads": may(actor, READ, petition),
        "keeps": _is_office(actor),
        "judges": _may_evaluate(actor, petition),
        "act": done and action,
    }
    return render(request, "evaluation/confirm.html", refusal=refusal, **values)


def save_reply(request: PageRequest) -> Response:
    form = ConfirmationForm(request.user.language, request.form)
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
    """Ask the places to confirm the result. Only an evaluator may."""
    petition, _ = _get_petition(tx.connection, request)
    if not _may_evaluate(actor_of(request), petition):
        raise UserError("evaluation.not_asked")
    voters.notify_places(tx, petition.id, localtime(tx.now).date(), asking=True)
    return True


def _record_response(tx: Change, request: PageRequest, form: ConfirmationForm) -> bool | None:
    """Save a place's reply. Return None if the form has errors."""
    (petition, places), actor = _get_petition(tx.connection, request), actor_of(request)
    place = next(
        (entry for entry in places if entry.id == parse_id(request.form.get("place", ""))), None
    )
    if place is None or not _may_reply(actor, petition, place):
        raise UserError("evaluation.not_asked")
    if not form.accepted():
        return None
    reply = form.data if _is_office(actor) else form.data | {"way": ON_THE_PAGE}
    voters.record(tx, petition, place, localtime(tx.now).date(), **reply)
    return True


def _get_petition(connection: Connection, request: PageRequest) -> tuple[Petition, list[Place]]:
    """Return the answered petition, and those of its places that the visitor may see."""
    actor, petition = actor_of(request), store.read_head(connection, parse_id(request.path["id"]))
    places = places_of(connection, petition, localtime(request.now).date())
    if not may(actor, READ, petition):
        places = [place for place in places if place.kept and _represents(actor, petition, place)]
    if not places:
        raise NotFound
    return petition, places


def _is_office(actor: Actor) -> bool:
    return may(actor, KEEP, {})


def _may_evaluate(actor: Actor, petition: Petition) -> bool:
    return (
        petition.state == State.EVALUATED
        and may(actor, EVALUATE, petition)
        and not is_own(actor, petition)
    )


def _represents(actor: Actor, petition: Petition, place: Place) -> bool:
    return any(may(actor, policy, place) for policy in SPEAK) and not is_own(actor, petition)


def _may_reply(actor: Actor, petition: Petition, place: Place) -> bool:
    """Return whether the actor may record a place's reply.

    A representative must have been asked. The office may also write down what voters say unasked.
    """
    may_write_down = _is_office(actor) and not is_own(actor, petition)
    asked = bool(place.word) and _represents(actor, petition, place)
    return petition.state == State.EVALUATED and (may_write_down or asked)
