"""Lists a meeting's agenda items, and closes the gaps that dropped ones leave in their numbers."""

from collections.abc import Collection
from typing import Any

from msgspec.structs import replace

from hub.meeting.agenda.agenda_tree import with_parts
from hub.meeting.base import CommandContext
from hub.meeting.conditions import has_begun
from hub.meeting.kinds import ItemStage
from hub.meeting.people import Role
from hub.meeting.sitting.plan_checks import without_undo
from hub.meeting.sitting.session import ReplanMeeting
from hub.meeting.state.meeting import Item, Meeting
from hub.web.users import Site
from office.kit.fingerprints import new_form_id
from office.sessions.session.access import FORM_TIMEOUT
from office.sessions.session.membership.plans import plan_of_meeting


def agenda_items(meeting: Meeting) -> list[Item]:
    items = (meeting.items[key] for key in meeting.agenda)
    return [item for item in items if item.stage is not ItemStage.DROPPED]


def renumbered(meeting: Meeting, secret: Collection[str]) -> Meeting:
    """Return an unopened meeting without its dropped items, or the same object if nothing changes.

    An item stays if its id is in `secret`, or if the record has a vote or other business under it.
    """
    business: tuple[Any, ...] = (
        *meeting.votes.values(),
        *meeting.elections.values(),
        *meeting.requests.values(),
        *meeting.notes.values(),
        *meeting.questioning.groups.values(),
        *meeting.procedure.series.values(),
        *(part for series in meeting.procedure.series.values() for part in series.parts.values()),
        *meeting.procedure.amendments.values(),
    )
    needed = {*secret, *(entry.item for entry in business)}
    items = {
        key: item
        for key, item in meeting.items.items()
        if item.stage is not ItemStage.DROPPED or needed.intersection(with_parts(meeting, key))
    }
    if has_begun(meeting) or items == meeting.items:
        return meeting
    agenda = tuple(key for key in meeting.agenda if key in items)
    return replace(meeting, items=items, agenda=agenda, rooms=without_undo(meeting))


def renumber(site: Site, session: int, actor: str, secret: Collection[str]) -> None:
    """Remove an unopened meeting's dropped items, so that the numbers have no gaps.

    It writes to the meeting's journal, so call it outside a `change` (a transaction of the office's
    database).
    """
    meeting = site.sessions.meeting(session, FORM_TIMEOUT)
    if (after := renumbered(meeting, secret)) is not meeting:
        plan = replace(plan_of_meeting(after), host=meeting.host)
        command = ReplanMeeting(plan=plan, after=meeting.number)
        sender = CommandContext(actor, site.now(), standing=frozenset({Role.HUB}))
        site.sessions.ask(session, sender, [(new_form_id(), command)])
