"""What happens in a sitting beside the gold key."""

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.agenda.agenda_versions import ProposeAgendaChange
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.base import HALL
from hub.meeting.kinds import AttendanceKind, ItemKind, ItemStage, RequestKind, SeriesKind
from hub.meeting.questioning.question_requests import RegisterQuestion
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import SuspendSitting
from hub.meeting.speaking.floor_shapes import undo_shape
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.speaking.undo import Undo
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.series import Part, PrepareSeries, TakeOut
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import PrepareVote
from tests.chair_console.gold.walk import OFFICE, Walk
from tests.hub.meeting.voting import PROCEDURE

ASIDE = "Kéo dài phiên họp đến 12 giờ"


def detour(walk: Walk) -> None:
    """Now and then let one thing happen that nobody advised."""
    if not walk.meeting.attendance.get(walk.meeting.sitting or ""):
        return
    if walk.advised and type(walk.advised[-1]).__name__ == "OpenRegistration":
        for _ in range(4):
            raised_hand(walk)
    elif walk.chance.random() < 0.25:
        walk.chance.choice(DETOURS)(walk)


def _item(walk: Walk) -> str:
    return walk.meeting.rooms[HALL].item or ""


def _drafts(walk: Walk) -> list[str]:
    items = walk.meeting.items.values()
    return [one.id for one in items if one.kind is ItemKind.VOTE and "Nghị quyết" in one.title]


def wrong_item(walk: Walk) -> None:
    item, waits = walk.chance.choice(walk.meeting.agenda), walk.chance.random() < 0.5
    walk.ask(walk.chair, StartItem(item=item, leave_waiting=waits))


def ended_early(walk: Walk) -> None:
    walk.ask(walk.chair, FinishItem(item=_item(walk)))


def raised_hand(walk: Walk) -> None:
    kind = walk.chance.choice((*[RequestKind.DISCUSSION] * 3, RequestKind.POINT_OF_ORDER))
    groups = [one for one in walk.meeting.questioning.groups.values() if one.item == _item(walk)]
    to = walk.chance.choice(groups[0].respondents) if groups else None
    asks = RegisterQuestion(to=to) if to else AskToSpeak(kind=kind)
    walk.ask(walk.chance.choice(walk.delegates[20:70]), asks)


def lost_quorum(walk: Walk) -> None:
    hall = (one for one in walk.delegates[40:] if walk.meeting.people[one].room == HALL)
    leaving = tuple(hall)
    walk.attend(leaving, AttendanceKind.LEFT_EARLY)
    walk.gone |= set(leaving)


def closed_time(walk: Walk) -> None:
    sitting = walk.meeting.sittings[walk.meeting.sitting or ""]
    walk.ask(walk.chair, DecidePrivacy(sitting=sitting.id, closed=not sitting.closed, reason="Mật"))


def other_matter(walk: Walk) -> None:
    walk.ask(walk.chair, PrepareVote(title=ASIDE, item=_item(walk), about=PROCEDURE))


def programme_change(walk: Walk) -> None:
    added = InsertItem(title="Phát biểu của khách mời", sitting=walk.meeting.sitting or "")
    walk.ask(OFFICE, ProposeAgendaChange(alterations=(added,), reason="Bổ sung"))


def annulled(walk: Walk) -> None:
    walk.ask(walk.chair, AnnulVote(vote=walk.meeting.rooms[HALL].vote or "", reason="Nhầm"))


def amended(walk: Walk) -> None:
    item = _item(walk) if _item(walk) in _drafts(walk) else walk.chance.choice([*_drafts(walk), ""])
    walk.ask(OFFICE, ProposeAmendment(item=item, text="Bỏ khoản 2", body="Ban Pháp chế"))


def listed(walk: Walk) -> None:
    planned = [key for key in _drafts(walk) if walk.meeting.items[key].stage is ItemStage.PLANNED]
    parts = tuple(Part(title=key, item=key) for key in planned[:3])
    walk.ask(OFFICE, PrepareSeries(kind=SeriesKind.CONSENT, title="Chung", parts=parts))


def taken_out(walk: Walk) -> None:
    series = next(reversed(walk.meeting.procedure.series), "")
    walk.ask(walk.delegates[20], TakeOut(series=series, part=walk.chance.choice("123")))


def break_called(walk: Walk) -> None:
    walk.ask(walk.chair, SuspendSitting(sitting=walk.meeting.sitting or ""))


def taken_back(walk: Walk) -> None:
    if undo := undo_shape(walk.meeting, HALL):
        walk.ask(walk.chair, Undo(number=undo.number))


DETOURS = (
    *(wrong_item, ended_early, raised_hand, lost_quorum, closed_time, other_matter, annulled),
    *(programme_change, amended, listed, taken_out, break_called, taken_back),
)
