"""A promise reaches the wall and the tablets when the chair shows it, and no further."""

import pytest

from hub.errors import UserError
from hub.meeting.agenda.agenda import FinishItem
from hub.meeting.base import HALL, CommandContext
from hub.meeting.questioning.promises import CapturePromise, RewordPromise, WithdrawPromise
from hub.meeting.questioning.showing import ShowPromise
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.viewers import ViewerKind
from hub.meeting.views import ViewContext, part_json
from tests.hub.meeting.askings import QUESTIONING, answer, answering, asks, ends, questioning
from tests.hub.meeting.sentences import CHAIR, SECRETARY, Sitting85

TEXT, BODY, DUE = "Hoàn thành kè trước mùa lũ", "Sở Nông nghiệp", "2027-06-30"
ROOM = (ViewerKind.HALL, ViewerKind.FLOOR, ViewerKind.GUEST)
CLOSE = CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Bí mật")
OPEN = CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Đã xong")


def answered(settings: Settings | None = None) -> Sitting85:
    return answering(asks(questioning("A5", settings=settings), "A5"), "A5").after(20)


def promised(sitting: Sitting85) -> str:
    capture = CapturePromise(answer=answer(sitting).id, text=TEXT, due=DUE)
    return list(sitting.after(1).given((SECRETARY, capture)).meeting.questioning.promises)[-1]


def seen(sitting: Sitting85, *viewers: ViewerKind) -> list[tuple[str, str, str | None, bool]]:
    """Return the promises that these viewers see, who must all see the same."""
    first, *others = (
        part_json("questioning", ViewContext(sitting.meeting, HALL, viewer)).get("promises", {})
        for viewer in viewers or ROOM
    )
    assert all(other == first for other in others)
    return [(one["body"], one["text"], one.get("due"), one["on_wall"]) for one in first.values()]


def test_it_is_seen_once_shown_and_follows_its_correction_and_withdrawal() -> None:
    sitting = answered()
    key = promised(sitting)
    assert seen(sitting) == []
    sitting.refused(CHAIR, ShowPromise(promise=key, shown=False), "nothing_changed")
    assert seen(sitting.given((CHAIR, ShowPromise(promise=key)))) == [(BODY, TEXT, DUE, True)]
    sitting.refused(CHAIR, ShowPromise(promise=key), "nothing_changed")
    reword = RewordPromise(promise=key, text="Xong kè", body="Sở Xây dựng", reason="Nghe lại")
    assert seen(sitting.given((SECRETARY, reword))) == [("Sở Xây dựng", "Xong kè", None, True)]
    assert seen(sitting.given((CHAIR, ShowPromise(promise=key, shown=False)))) == []
    withdraw = WithdrawPromise(promise=key, reason="Ghi nhầm")
    assert seen(sitting.given((CHAIR, ShowPromise(promise=key)), (SECRETARY, withdraw))) == []
    sitting.refused(CHAIR, ShowPromise(promise=key), "promise_withdrawn")


def test_it_leaves_the_wall_with_the_next_speaker_or_item_and_stays_on_the_tablets() -> None:
    sitting = answered()
    show = CHAIR, ShowPromise(promise=promised(sitting))
    assert seen(ends(sitting.given(show))) == [(BODY, TEXT, DUE, True)]
    assert seen(ends(sitting.given((CHAIR, GiveFloorTo(person="A9"))))) == [
        (BODY, TEXT, DUE, False)
    ]
    assert seen(sitting.given(show)) == [(BODY, TEXT, DUE, True)]
    assert seen(sitting.given((CHAIR, FinishItem(item=QUESTIONING)))) == [(BODY, TEXT, DUE, False)]


@pytest.mark.parametrize("wall_is_out", [True, False])
def test_a_closed_sittings_promise_stays_in_it(wall_is_out: bool) -> None:
    sitting = answered(Settings(closed_stops_public=wall_is_out)).given(CLOSE)
    show = ShowPromise(promise=promised(sitting))
    sitting.given((CHAIR, show))
    assert seen(sitting, ViewerKind.FLOOR) == [(BODY, TEXT, DUE, True)]
    assert bool(seen(sitting, ViewerKind.HALL)) is not wall_is_out
    assert seen(sitting.after(1).given(OPEN)) == []
    sitting.refused(CHAIR, show, "promise_made_in_private")
    assert seen(sitting.after(1).given(CLOSE)) == []


def test_after_a_closed_sitting_only_public_words_are_shown() -> None:
    sitting = answered()
    reworded, untouched = promised(sitting), promised(sitting)
    ends(sitting.given((CHAIR, ShowPromise(promise=reworded)))).after(1).given(CLOSE)
    reword = RewordPromise(promise=reworded, text="Số liệu mật", body=BODY, reason="Bổ sung")
    assert seen(sitting.after(1).given((SECRETARY, reword)).after(1).given(OPEN)) == []
    sitting.refused(CHAIR, ShowPromise(promise=reworded), "promise_made_in_private")
    assert seen(sitting.given((CHAIR, ShowPromise(promise=untouched)))) == [(BODY, TEXT, DUE, True)]


def test_the_leader_of_another_room_cannot_show_it() -> None:
    sitting = answered()
    elsewhere = ShowPromise(room="group", promise=promised(sitting))
    with pytest.raises(UserError, match="unknown_promise"):
        elsewhere.decide(sitting.meeting, CommandContext(CHAIR, sitting.now))
