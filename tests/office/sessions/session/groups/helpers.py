"""What `test_views.py` shares with other tests."""

from msgspec.structs import replace

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.rooms import AddRoom
from hub.meeting.sitting.session import OpenSitting, Plan
from hub.meeting.sitting.summaries import SendSummary
from hub.meeting.state.meeting import Item
from tests.hub.meeting.sentences import CHAIR, CLERK, plan
from tests.hub.served import Told
from tests.office.secretariat import ONE

PAGE = f"{ONE}/groups"


def planned() -> Plan:
    """Return a session whose groups discuss in the morning."""
    kind = ItemKind.GROUP_DISCUSSION
    before = plan()
    first, *rest = before.items
    item = Item(id="g", title="Thảo luận tại tổ", kind=kind, minutes=60, sitting="B1")
    return replace(before, items=(first, item, *rest))


def discussed() -> list[tuple[str, Told]]:
    """Return a morning in which the first of two groups has discussed."""
    return [
        (CLERK, AddRoom(id="to1", name="Tổ 1", kind="group", presiding="A4", groups=("G1",))),
        (CLERK, AddRoom(id="to2", name="Tổ 2", kind="group", presiding="A5", groups=("G2",))),
        (CHAIR, OpenSitting(sitting="B1")),
        ("A4", StartItem(room="to1", item="g")),
        ("A5", StartItem(room="to2", item="g")),
        ("A4", FinishItem(room="to1", item="g")),
        ("A4", SendSummary(room="to1", item="g", points=("Tăng chi",), opinions=3)),
    ]
