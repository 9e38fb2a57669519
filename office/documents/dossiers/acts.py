"""Submitting, approving and moving the chosen versions, all in one change."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.documents.dossiers import paths
from office.documents.dossiers.folders import (
    folders_of,
    in_session,
    standing,
    versions_where,
)
from office.documents.dossiers.rules import Act, Standing, may
from office.documents.dossiers.showing import places_in, show_page
from office.documents.filing import move
from office.documents.rules import State
from office.documents.tables import documents, versions
from office.kit.acts import act_once
from office.kit.notices import notify
from office.kit.written import id_in
from office.session.visiting import held

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.documents.dossiers.folders import Version
    from office.kit.changes import Change
    from office.session.visiting import Held

MOST_CHOSEN = 500  # they hold the office's write lock for a few seconds
STEPS = {
    (Act.SUBMIT, Standing.DRAFT): (State.SUBMITTED,),
    (Act.SUBMIT, Standing.RETURNED): (State.SUBMITTED,),
    (Act.APPROVE, Standing.DRAFT): (State.SUBMITTED, State.APPROVED),
    (Act.APPROVE, Standing.RETURNED): (State.SUBMITTED, State.APPROVED),
    (Act.APPROVE, Standing.SUBMITTED): (State.APPROVED,),
}


def act(ask: Ask) -> Response:
    """Do what the pressed key says. Issuing and moving ask for more first."""
    found, ids, back = held(ask), chosen_ids(ask), ask.form.get("back")
    wanted = next((one for one in Act if one == ask.form.get("act")), None)
    if wanted is None or not may(found.roles, wanted):
        raise Refused("doors.not_allowed")
    if wanted is Act.ISSUE:
        return ask.go(paths.issue_path(found.number, ids, back))
    if wanted is Act.MOVE and "item" not in ask.form:
        return _ask_where(ask, found)

    def work(c: Change) -> int:
        rows = chosen(c.connection, ask, found)
        count = _move(c, ask, found, rows) if wanted is Act.MOVE else _advance(c, wanted, rows)
        if count and wanted is Act.SUBMIT:
            _tell_approvers(c, found, count)
        return count

    count = act_once(ask, work) or 0
    return ask.go(paths.after(paths.back_path(found.number, back), wanted, count, len(ids) - count))


def chosen_ids(ask: Ask) -> list[int]:
    """Return the ticked rows, or those that an address or a hidden field lists."""
    listed = (ask.query | ask.form).get("versions", "").split(",")
    ids = sorted({*map(id_in, (*listed, *ask.ticked.get("row", ())))} - {0})
    if not ids:
        raise Refused("dossiers.none_chosen")
    if len(ids) > MOST_CHOSEN:
        raise Refused("parts.too_many_chosen", limit=MOST_CHOSEN)
    return ids


def chosen(connection: Connection, ask: Ask, found: Held) -> list[Version]:
    return versions_where(connection, in_session(ask, found) & versions.c.id.in_(chosen_ids(ask)))


def _advance(c: Change, wanted: Act, rows: list[Version]) -> int:
    """Take the versions that are at the right step; a colleague may have moved the others on."""
    ways = {row.id: STEPS.get((wanted, standing(row)), ()) for row in rows}
    for version, states in ways.items():
        for state in states:
            move(c, version, state)
    return sum(map(bool, ways.values()))


def _tell_approvers(c: Change, found: Held, count: int) -> None:
    """The chair has no "Việc hôm nay" to see it on."""
    link = f"{paths.list_path(found.number)}?view=submitted"
    for person in found.meeting.people:
        if person != c.by.actor and may(found.meeting.roles_of(person), Act.APPROVE):
            notify(c.connection, person, "dossiers.todo_submitted", c.now, link=link, count=count)


def _ask_where(ask: Ask, found: Held) -> Response:
    with ask.site.office.connect() as connection:
        places = places_in(ask.here.language, folders_of(connection, ask, found))
        rows = chosen(connection, ask, found)
    return show_page(ask, "move", found.roles, held=found, places=places, rows=rows)


def _move(c: Change, ask: Ask, found: Held, rows: list[Version]) -> int:
    if ask.form["item"] not in places_in(ask.here.language, folders_of(c.connection, ask, found)):
        raise Refused("unknown_item")
    for row in rows:
        c.update(documents, row.document, item=paths.item_in(ask.form["item"]))
    return len(rows)
