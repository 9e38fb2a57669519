"""What `test_report.py` shares with other tests."""

from hub.app.operations import create_session
from hub.meeting.base import CommandContext
from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.session import PlanSession
from hub.meeting.state.meeting import Item, Session, Sitting
from tests.hub.meeting.sentences import ADMIN, plan
from tests.office.oversight.ledger import hall


def plan_meeting(office, name: str, day: str, first_item: str) -> None:
    planned = plan(
        session=Session(name=name, council="HĐND tỉnh"),
        sittings=(Sitting(id="B1", title="Sáng", starts=f"{day}T08:00", ends=f"{day}T11:00"),),
        people=tuple(office.meeting().people.values()),
        items=(
            Item(id="a", title=first_item, sitting="B1"),
            Item(id="q", title="Chất vấn", kind=ItemKind.QUESTIONING, sitting="B1"),
        ),
    )
    context = CommandContext(ADMIN, hall.NOW)
    create_session(office.hub.engine, lambda ask: ask(context, PlanSession(plan=planned)))
