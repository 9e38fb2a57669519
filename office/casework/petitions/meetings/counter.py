"""One petition that a voter brings to the office."""

from typing import Any

from sqlalchemy import select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.petitions import store as petition_records
from office.casework.petitions.likeness.suggestions import suggest_for
from office.casework.petitions.meetings import store
from office.casework.petitions.meetings.forms import CounterForm
from office.casework.petitions.rules import Source
from office.casework.petitions.tables import Petition, petitions
from office.kit.acts import get_action_summary, run_idempotent, submission_key
from office.kit.changes import Change
from office.kit.council.workspace import current_workspace
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.rendering import render

PATH = f"{petition_records.PATH}/new"


def index(request: PageRequest) -> Response:
    done = get_action_summary(request.db, request, petitions)
    taken = select(petitions).filter_by(id=parse_id(request.query.get("made", "")))
    petition = fetch_first(request.db, Petition, taken) if done else None
    similar = suggest_for(request.db, request.site.auth.settings, petition) if petition else []
    round = petition.round if petition else store.usual_round(request.db, request)
    initial = None if request.form else {"day": request.today, "round": round}
    form = CounterForm(request.db, request, initial)
    if request.form:
        form.accepted()  # collects the errors
    values: dict[str, Any] = {
        "form": form,
        "done": done,
        "made": petition,
        "similar": [suggestion for suggestion in similar if not suggestion.is_vague],
    }
    return render(request, "meetings/counter.html", **values)


def take(request: PageRequest) -> Response:
    if "undo" in request.form:
        store.undo(request)
        return request.redirect(f"{PATH}?done={submission_key(request)}")
    if result := run_idempotent(request, lambda tx: _add(tx, request)):
        # Another tab may switch to the other body, whose petitions must not be suggested.
        address = f"{PATH}?done={submission_key(request)}&made={result}"
        return request.redirect(f"{address}&workspace={current_workspace()}")
    return index(request)


def _add(tx: Change, request: PageRequest) -> int | None:
    form = CounterForm(tx.connection, request)
    if not form.accepted():
        return None
    return petition_records.add(
        tx,
        text=form.data["text"],
        received=form.data["day"],
        source=Source.COUNTER,
        round=form.data["round"],
        session=store.session_of(tx.connection, request, form.data["round"]),
        **form.place_columns(),
    )
