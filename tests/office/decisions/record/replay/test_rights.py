"""A visitor sees no more of a past moment than they may."""

from typing import Any

import msgspec
import pytest

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.agenda.programme import ChangeItem
from hub.meeting.kinds import Form
from hub.meeting.people import Role
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.notices import CallSecretary, SendMessage
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.corrections import EnterCorrection
from hub.meeting.votes.secret_ballots import DropSecretBallot
from office.decisions.record.replay.secrecy import STRUCK
from office.decisions.record.replay.seek import moment_on
from office.decisions.record.replay.shapes import ReplayQuery, Screen, Visitor
from tests.hub.golden.journals import FOLDER
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.record.records import AGAINST, FOR, PRESENT, Recorded
from tests.office.decisions.record.replay.looking import AS_ADMINISTRATOR, AS_CLERK, Past, stored

TABLET: dict[str, Any] = {"screen": Screen.TABLET, "person": "A5"}


def sitting(**settings: Any) -> Recorded:
    record = Recorded(**settings)
    record.opened()
    return record


def all_told(past: Past, **more: Any) -> str:
    moments = (past.moment(number, **more) for number in range(1, past.last + 1))
    return msgspec.json.encode(list(moments)).decode()


def test_unpublished_choices_are_on_no_tablet_and_in_no_running_count() -> None:
    record = sitting(show_names_after_declaring=False)
    vote = record.voting()
    record.pressed(vote, ["A5", CHAIR], AGAINST)
    pressed = record.meeting.number
    record.ask(CLERK, EnterCorrection(vote=vote, person="A60", choice=FOR, reason="Hỏng máy"))
    record.pressed(vote, PRESENT[10:14])
    complete = record.meeting.number
    past = Past(record)
    assert "choice" not in past.parts(pressed, **TABLET)["own"]["ballot"]
    assert past.moment(pressed, **TABLET).picture.omitted == ("ballot", "count")
    for screen in Screen:
        told = past.moment(pressed + 1, screen=screen, person="A5").picture.frames
        assert not any(word in told for word in ('"tally"', '"choice"', '"corrections"')), screen
    assert past.parts(complete)["vote"]["tally"]["against"] == 2
    herself = Visitor("A5", frozenset({Role.PRESIDIUM}))
    assert past.parts(pressed, visitor=herself, **TABLET)["own"]["ballot"]["choice"] == AGAINST


@pytest.mark.parametrize("shown", [True, False])
def test_a_tablet_shows_the_choice_that_was_published_and_no_other(shown: bool) -> None:
    record = sitting(show_names_after_declaring=shown)
    vote = record.voting()
    record.pressed(vote, ["A5"], AGAINST)
    first = record.meeting.number
    record.pressed(vote, ["A5"], FOR)
    record.over(vote)
    past = Past(record)
    assert "choice" not in past.parts(first, **TABLET)["own"]["ballot"]
    assert ("choice" in past.parts(first + 1, **TABLET)["own"]["ballot"]) is shown
    assert ("choice" in past.parts(past.last, **TABLET)["own"]["past"][vote]) is shown


def test_only_a_clerk_learns_who_has_cast_a_secret_ballot() -> None:
    record = sitting()
    vote = record.voting(Form.SECRET)
    record.ask("A5", DropSecretBallot(vote=vote, choice=AGAINST))
    past = Past(record)
    cast, uncast = (past.moment(past.last, **TABLET | {"person": who}) for who in ("A5", "A6"))
    assert "ballot" not in past.parts(past.last, **TABLET)["own"]
    assert cast.picture.omitted == uncast.picture.omitted == ("ballot",)
    assert cast.rows[-1].about == ""
    own = past.parts(past.last, visitor=AS_CLERK, **TABLET)["own"]
    assert set(own["ballot"]) == {"vote", "number", "at", "changes"}


def test_a_tablet_keeps_only_the_messages_to_everybody() -> None:
    record = sitting()
    record.ask("A5", CallSecretary(text="Tôi cần thuốc"))
    record.ask(CLERK, SendMessage(text="Gửi riêng", to=("A5",)), SendMessage(text="Mời ăn trưa"))
    record.ask(CLERK, SendMessage(text="Gửi tổ", group=record.meeting.people["A5"].group))
    own = Past(record).parts(record.meeting.number, **TABLET)["own"]
    assert [own["notices"][key]["text"] for key in own["notices_order"]] == ["Mời ăn trưa"]
    assert len(own["notices"]) == 1


@pytest.mark.parametrize("wall_stopped", [True, False])
def test_a_closed_time_is_for_the_desk_alone_also_afterwards(wall_stopped: bool) -> None:
    record = sitting(closed_stops_public=wall_stopped)
    record.ask(CHAIR, StartItem(item="2"), DecidePrivacy(sitting="B1", closed=True, reason="Kín"))
    record.over(record.voting(title="Kỷ luật cán bộ"))
    inside = int(record.ask(CHAIR, GiveFloorTo(person="A44")))
    record.ask(CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong"))
    record.voting(title="Việc công khai")
    past = Past(record)
    assert "Kỷ luật cán bộ" in past.moment(inside, screen=Screen.DESK).picture.frames
    told = all_told(past, visitor=AS_ADMINISTRATOR)
    assert "Kỷ luật" not in told
    assert "Việc công khai" in told
    shut = past.moment(inside, visitor=AS_ADMINISTRATOR)
    assert shut.picture.withheld == ("" if wall_stopped else "closed")
    assert (shut.scrubber.votes, shut.scrubber.speeches) == ((), ())
    assert not any("A44" in line.about for line in shut.rows)


@pytest.mark.parametrize("screen", Screen)
def test_an_item_that_is_secret_today_keeps_only_its_place(screen: Screen) -> None:
    record = sitting()
    planned = record.meeting.items["3"].title
    record.ask(CHAIR, ChangeItem(item="3", title="Phòng thủ biên giới", reason="Tên mới là Bão"))
    record.ask(CHAIR, StartItem(item="3"))
    record.ask(CLERK, ProposeAmendment(item="3", text="Thêm hai đồn", person="A7"))
    record.ask(CLERK, SendMessage(text="Xem bản đồ tuyến sông"))
    vote = record.over(record.voting(title="Kho vũ khí"))
    record.ask(CHAIR, FinishItem(item="3"), StartItem(item="2"))
    past, looking = Past(record), {"screen": screen, "person": "A5"}
    words = (planned, "Phòng thủ", "hai đồn", "Kho vũ khí", "tuyến sông")
    open_ = all_told(past, **looking | {"screen": Screen.DESK})
    assert [word for word in words if word not in open_] == []
    secret: dict[str, Any] = looking | {"secret": frozenset({"3"})}
    told = all_told(past, **secret)
    assert [word for word in (*words, "là Bão") if word in told] == []
    assert past.moment(vote, **secret).picture.withheld == "secret"
    after = past.parts(past.last, **secret)
    assert after["agenda"]["items"]["3"]["title"] == STRUCK
    assert after["agenda"]["items"]["2"]["title"] == record.meeting.items["2"].title
    assert (after["votes"], after["vote"]) == ({"votes": {}, "order": []}, {})
    assert not after["own"].get("past")


def test_questions_and_promises_of_a_secret_item_are_struck_before_and_after_it() -> None:
    reel = stored(FOLDER / "v3-questioning.jsonl")
    asked = [one for one in reel.end.questioning.questions.values() if one.item]
    promised = reel.end.questioning.promises.values()
    words = {*(one.topic for one in asked), *(one.wording.text for one in promised)} - {""}

    def shown(secret: frozenset[str]) -> set[str]:
        desk: dict[str, Any] = {"visitor": AS_CLERK, "screen": Screen.DESK, "secret": secret}
        numbers = range(1, reel.head.number + 1)
        told = "".join(
            moment_on(reel, ReplayQuery(event=one, **desk)).picture.frames for one in numbers
        )
        return {word for word in words if word in told}

    assert shown(frozenset()) == words != set()
    assert shown(frozenset(one.item or "" for one in asked)) == set()
