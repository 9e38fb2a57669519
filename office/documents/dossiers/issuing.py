"""Issuing versions: to whom, and how long a tablet may keep them. Both can be changed later."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.documents.access import APPROVERS, GUESTS, MEMBERS
from office.documents.dossiers import paths
from office.documents.dossiers.acts import chosen, chosen_ids
from office.documents.dossiers.audience import by_group, named_in
from office.documents.dossiers.folders import standing
from office.documents.dossiers.rules import Standing
from office.documents.dossiers.showing import show_page
from office.documents.filing import address, issue
from office.documents.rules import Offline, State
from office.documents.tables import documents
from office.kit.acts import act_once
from office.session.visiting import held, refuse_changed

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.meeting.people import Person
    from hub.meeting.state.meeting import Meeting
    from hub.web.asking import Ask
    from office.documents.dossiers.folders import Version
    from office.kit.changes import Change
    from office.session.visiting import Held

KEEP = "keep"  # offered where the documents differ, so that none goes to more people by a slip
UNFIT = (Standing.WORKING, Standing.FAILED, Standing.WITHDRAWN)
FIELDS = 2000  # a box for each person


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        rows = _issuable(connection, ask, found)
        named = named_in(connection, rows)
    usual = _as_they_are(rows, named)
    values = {
        "rows": rows,
        "fresh_rows": [row for row in rows if row.state != State.ISSUED],
        "unapproved": _unapproved(rows),
        "left": len(chosen_ids(ask)) - len(rows),
        "seen": _seen(rows, named),
        "usual": usual,
        "typed": ask.ticked if refusal else usual,
        "groups": by_group(found.meeting, _addressable(found.meeting)),
        "back": (ask.query | ask.form).get("back", ""),
    }
    return show_page(ask, "issue", found.roles, held=found, refusal=refusal, **values)


def send(ask: Ask) -> Response:
    found = held(ask)
    try:
        count = act_once(ask, lambda c: _issue(c, ask, found))
    except Refused as refusal:
        return front(ask, refusal)
    back = paths.back_path(found.number, ask.form.get("back"))
    return ask.go(paths.after(back, "issue", count) if count else paths.after(back, "saved"))


def _issue(c: Change, ask: Ask, found: Held) -> int:
    rows, to = _issuable(c.connection, ask, found), ask.form.get("to")
    refuse_changed(ask, _seen(rows, named_in(c.connection, rows)))
    if to not in (KEEP, "all", "named") or ask.form.get("offline") not in (KEEP, *Offline):
        raise Refused("doors.form_expired")
    people = _ticked(ask, found.meeting) if to == "named" else None
    if _unapproved(rows) and not (found.roles & APPROVERS or "vouched" in ask.form):
        raise Refused("dossiers.unapproved")
    for row in rows:
        if to != KEEP:
            address(c, row.document, people)
        if ask.form["offline"] != KEEP:
            c.update(documents, row.document, offline=ask.form["offline"])
        issue(c, row.id)
    return sum(row.state != State.ISSUED for row in rows)


def _issuable(connection: Connection, ask: Ask, found: Held) -> list[Version]:
    rows = [row for row in chosen(connection, ask, found) if standing(row) not in UNFIT]
    if not rows:
        raise Refused("dossiers.none_issuable")
    return rows


def _unapproved(rows: list[Version]) -> int:
    return sum(row.state in (State.DRAFT, State.SUBMITTED) for row in rows)


def _seen(rows: list[Version], named: dict[int, set[str]]) -> list[object]:
    """Return what must not change while the form is open. An approval meanwhile does no harm."""
    return [(row.id, row.returned, row.offline, sorted(named[row.document])) for row in rows]


def _as_they_are(rows: list[Version], named: dict[int, set[str]]) -> dict[str, Collection[str]]:
    """Return the form's values for changing nothing."""
    people, *others = {frozenset(named[row.document]) for row in rows}
    offline, *differing = {row.offline for row in rows}
    to = KEEP if others else "named" if people else "all"
    return {
        "to": [to],
        "person": () if others else people,
        "offline": [KEEP if differing else offline],
    }


def _addressable(meeting: Meeting) -> list[Person]:
    return [one for one in meeting.people.values() if {*one.roles} & (MEMBERS | GUESTS)]


def _ticked(ask: Ask, meeting: Meeting) -> set[str]:
    groups, people = ask.ticked.get("group", ()), ask.ticked.get("person", ())
    ticked = {one.id for one in _addressable(meeting) if one.id in people or one.group in groups}
    if not ticked:
        raise Refused("dossiers.nobody_chosen")
    return ticked
