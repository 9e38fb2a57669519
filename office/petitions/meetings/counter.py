"""One petition that a voter brings to the office."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.kit.acts import get_action_summary, run_idempotent, submission_key
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.petitions import store as petition_records
from office.petitions.likeness.suggestions import suggest_for
from office.petitions.meetings import store
from office.petitions.meetings.forms import CounterForm
from office.petitions.rules import Source
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

PATH = f"{petition_records.PATH}/new"


def index(request: PageRequest) -> Response:
    """Show an empty form, and above it the petition that was just taken."""
    with request.site.office.connect() as connection:
        done = get_action_summary(connection, request, petitions)
        taken = select(petitions).filter_by(id=parse_id(request.query.get("made", "")))
        row = connection.execute(taken).first() if done else None
        similar = suggest_for(connection, request.site.auth.settings, row._mapping) if row else []
        round = row.round if row else store.usual_round(connection, request)
        begun = None if request.form else {"day": request.today, "round": round}
        form = CounterForm(connection, request, begun)
    if request.form:
        form.accepted()  # collects the errors
    values: dict[str, Any] = {
        "form": form,
        "done": done,
        "made": row,
        "similar": [it for it in similar if not it.is_vague],
    }
    return render(request, "meetings/counter.html", **values)


def take(request: PageRequest) -> Response:
    if "undo" in request.form:
        store.undo(request)
        return request.redirect(f"{PATH}?done={submission_key(request)}")
    if result := run_idempotent(request, lambda tx: _add(tx, request)):
        return request.redirect(f"{PATH}?done={submission_key(request)}&made={result}")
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
