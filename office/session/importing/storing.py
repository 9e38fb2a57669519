"""The stored sessions as the import's pages find them, and how a plan joins them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from db.engine import write
from hub.auth.audit import Act, note
from hub.meeting.sitting.session import PlanSession
from office.session.importing.differences import changes_nothing
from office.session.visiting import asked_by, command_id, do, may_enter

if TYPE_CHECKING:
    from hub.meeting.sitting.outline import Outline
    from hub.meeting.sitting.session import Plan
    from hub.meeting.state.meeting import Meeting
    from hub.web.asking import Ask
    from office.session.visiting import Held


def store(ask: Ask, plan: Plan, target: Held | None, file: str) -> int:
    """Store a plan as a new session or in place of one; return its number."""
    command = PlanSession(plan=plan)
    if target is None:
        number = ask.site.sessions.make(asked_by(ask), command, command_id(ask))
    elif changes_nothing(target.meeting, plan):
        return target.number
    else:
        number = target.number
        do(ask, target, command)
    with write(ask.site.doors.engine) as connection:
        note(connection, Act.SESSION_STORED, ask.by, f"session-{number}", ask.now, file=file[:100])
    return number


def marked(ask: Ask, plan: Plan) -> Plan:
    """Return the plan marked as what the house holds, where that is no real session."""
    outlines = ask.site.sessions.outlines().values()
    mark = next((outline.mark for outline in outlines if outline.mark), None)
    return replace(plan, mark=mark)


def current(ask: Ask) -> Meeting | None:
    """Return the session that rights are read from."""
    number = ask.site.sessions.current()
    return None if number is None else ask.site.sessions.meeting(number)


def open_to(ask: Ask) -> dict[int, Outline]:
    """Return the sessions in which the visitor may import, the latest first."""
    outlines = ask.site.sessions.outlines()
    return {number: outlines[number] for number in sorted(may_enter(ask, outlines), reverse=True)}
