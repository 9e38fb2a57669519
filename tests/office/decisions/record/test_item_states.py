"""The minutes and the portal agree on how far each item got."""

from hub.batch import EMPTY_CHECKPOINT, Batch
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.programme import DropItem
from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.session import PlanSession
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.meeting import Item
from office.decisions.record.drafting.minutes import draft
from office.public.publishing.sessions.serializers import SessionSerializer
from tests.hub.meeting.sentences import CHAIR, plan
from tests.hub.record.records import Recorded
from tests.office.decisions.record.accounts import account_of

ITEMS = (
    Item(id="heading", title="Các báo cáo", sitting="B1"),
    Item(id="report", title="Báo cáo", sitting="B1", parent="heading"),
    Item(id="election", title="Bầu Ủy viên UBND", sitting="B1", kind=ItemKind.PERSONNEL),
    Item(id="debate", title="Thảo luận", sitting="B1"),
    Item(id="dropped", title="Tham luận", sitting="B1"),
    Item(id="later", title="Thông báo", sitting="B2"),
)


def states(record):
    return [
        item.state for item in SessionSerializer(account_of(record), names=False).session().agenda
    ]


def test_what_the_minutes_call_unfinished_is_unfinished_on_the_portal():
    record = Recorded()
    record.batch = Batch(EMPTY_CHECKPOINT, {})
    record.ask(HUB_ACTOR, PlanSession(plan=plan(items=ITEMS)))
    record.opened()
    record.ask(CHAIR, DropItem(item="dropped", reason="Vắng"), StartItem(item="report"))
    assert states(record) == ["under_way", "under_way", "planned", "planned", "dropped", "planned"]
    record.ask(CHAIR, StartItem(item="election"), StartItem(item="debate"))
    record.ask(CHAIR, CloseSitting(sitting="B1", leave_waiting=True))
    before = ["finished", "finished", "unfinished", "unfinished", "dropped"]
    assert states(record) == [*before, "planned"]
    record.ask(CHAIR, CloseSession())
    assert states(record) == [*before, "unfinished"]
    left = [
        line.item for line in draft(account_of(record)) if "chưa được xem xét xong" in line.text
    ]
    assert left == ["election", "debate", "later"]
