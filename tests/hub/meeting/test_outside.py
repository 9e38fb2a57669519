"""What those who were shut out see once the doors are open again: case by case."""

from typing import Any

import pytest

from hub.meeting import views
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.agenda.programme import ChangeItem, MoveItem
from hub.meeting.base import HALL
from hub.meeting.kinds import SceneKind, SubjectKind
from hub.meeting.outside import CACHE_SIZE, without_closed_periods
from hub.meeting.personnel.election_results import RecordApproval
from hub.meeting.rules.setting_table import ChangeSettings
from hub.meeting.sitting.attendance import CheckInCard
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.speaking.floor import GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.undo import Undo
from hub.meeting.viewer_roles import viewer_for
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.series import Part, PrepareSeries
from hub.meeting.votes.vote_start import OpenVote, RepeatVote
from tests.hub.meeting import askings
from tests.hub.meeting.agenda.agenda_versions_helpers import Agenda
from tests.hub.meeting.discussions import ask
from tests.hub.meeting.electing import DEPUTY, Electing
from tests.hub.meeting.helpers import OPEN, SECRET, SHUT, WHY
from tests.hub.meeting.sentences import CHAIR, CLERK, Sitting85
from tests.hub.meeting.serial import ISSUES, LIST, Series
from tests.hub.meeting.sitting.discussion_helpers import SUMMARY, Groups, finished
from tests.hub.meeting.voting import PRESENT_80, TITLE, Voting

OUTSIDE = (
    ViewerKind.HALL,
    ViewerKind.PUBLIC,
    ViewerKind.GUEST,
    ViewerKind.OBSERVER,
    ViewerKind.REMOTE,
)
INSERT = InsertItem(title=SECRET, reason=WHY, sitting="B1", minutes=5)


def seen(world: Sitting85, eyes: ViewerKind = ViewerKind.HALL, room: str = HALL) -> dict[str, Any]:
    look = views.ViewContext(world.meeting, room, eyes)
    return {name: views.part_json(name, look) for name in views.parts_for(eyes)}


def hall() -> Voting:
    return Voting().here(PRESENT_80)


@pytest.mark.parametrize("eyes", OUTSIDE)
def test_a_vote_in_private_leaves_no_trace_declared_or_not(eyes: ViewerKind) -> None:
    world = hall()
    before = seen(world, eyes)
    world.given(SHUT).opened().pressed(PRESENT_80).closed().given(OPEN)
    assert seen(world, eyes) == before
    assert seen(world.declared(), eyes) == before
    assert seen(world.annulled(), eyes) == before
    assert seen(world, ViewerKind.FLOOR)["vote"]["title"] == TITLE


def test_the_desk_is_told_that_the_wall_does_not_show_it() -> None:
    world = hall().given(SHUT).opened().closed().declared().given(OPEN)
    assert seen(world, ViewerKind.DESK)["scene"] == seen(world)["scene"]
    show = ShowScene(kind=SceneKind.RESULT, vote=world.vote_id)
    world.refused(CHAIR, show, "vote_held_in_private")


def test_a_vote_prepared_in_public_and_held_in_private_is_gone() -> None:
    world = hall().prepared().given(SHUT)
    world.given((CHAIR, OpenVote(vote=world.vote_id))).closed().given(OPEN)
    assert TITLE not in str(seen(world))


def test_a_vote_prepared_in_private_stays_unknown_however_often_it_is_edited() -> None:
    world = hall().given(SHUT).prepared().given(OPEN)
    for _ in range(2):
        assert TITLE not in str(seen(world.annulled().prepared(seconds=90)))
    assert seen(world.given((CHAIR, OpenVote(vote=world.vote_id))))["vote"]["title"] == TITLE


def test_a_question_put_again_in_public_is_shown_from_its_opening_on() -> None:
    world = hall().given(SHUT).opened().closed().annulled().given(OPEN)
    again = world.meeting.next_id
    assert seen(world.given((CHAIR, RepeatVote(vote=world.vote_id))))["vote"] == {}
    shown = seen(world.given((CHAIR, OpenVote(vote=again))), ViewerKind.REMOTE)["vote"]
    assert (shown["title"], shown.get("repeats")) == (TITLE, None)


def test_letting_guests_into_the_next_closed_time_tells_them_nothing_of_the_last() -> None:
    world = hall().given(SHUT).opened().closed().declared()
    world.given((CHAIR, ChangeSettings(changes={"closed_stops_invitees": False}, reason=WHY)))
    world.opened().closed().declared().given(OPEN)
    assert seen(world, ViewerKind.GUEST)["votes"]["order"] == (world.vote_id,)
    assert seen(world, ViewerKind.OBSERVER)["votes"]["order"] == ()


def test_whoever_is_afar_today_is_shut_out_whatever_else_they_are() -> None:
    world = Voting(closed_stops_invitees=False, closed_stops_public=False)
    meeting = world.given(
        (CLERK, CheckInCard(sitting="B1", person="A5", room="remote1")), SHUT
    ).meeting
    eyes = [viewer_for("tablet", meeting.roles_of(who), meeting, who) for who in ("A5", "R1", "I1")]
    assert eyes == [ViewerKind.REMOTE, ViewerKind.REMOTE, ViewerKind.GUEST]
    assert seen(world)["agenda"]
    assert not seen(world, room="remote1")["agenda"]


def test_an_item_put_in_privately_is_named_once_it_is_begun_in_public_but_never_why() -> None:
    world = hall().given(SHUT, (CHAIR, INSERT))
    item = world.meeting.agenda[-1]
    world.given((CHAIR, MoveItem(item="3", parent=item, reason=WHY)), OPEN)
    assert SECRET not in str(seen(world))
    assert seen(world)["agenda"]["order"] == seen(world, ViewerKind.DESK)["agenda"]["order"]
    world.given((CHAIR, MoveItem(item="3", reason="Như cũ")), (CHAIR, StartItem(item=item)))
    assert SECRET in str(seen(world))
    assert WHY not in str(seen(world))


def test_a_title_changed_in_private_is_told_by_no_version_and_no_list() -> None:
    world = Agenda(agenda_change="reason").voted()
    world.given(SHUT, (CHAIR, ChangeItem(item="3", title=SECRET, reason=WHY)), OPEN)
    parts = (Part(title=SECRET, item="3"), Part(title="Thảo luận", item="2"))
    world.given((CHAIR, PrepareSeries(kind=LIST.kind, title=LIST.title, parts=parts))).voted()
    assert SECRET not in str(seen(world))
    assert seen(world)["versions"]["order"] == ("1", "2")
    assert SECRET in str(seen(world, ViewerKind.FLOOR)["versions"])


def test_a_change_of_programme_voted_in_private_stays_so_when_declared_later() -> None:
    world = Agenda().voted().given(SHUT)
    world.opened_on(world.proposed(INSERT)).pressed(PRESENT_80).closed().given(OPEN).declared()
    assert SECRET not in str(seen(world))
    world.voted(world.proposed(InsertItem(title="Báo cáo bổ sung")))
    assert "Báo cáo bổ sung" in str(seen(world)["agenda"])


def test_a_list_prepared_in_private_is_read_by_all_who_vote_on_it_in_public() -> None:
    world = Series().given(SHUT)
    world.series_id = world.meeting.next_id
    assert LIST.title not in str(seen(world.given((CLERK, LIST), OPEN)))
    assert world.decided(SubjectKind.CONSENT).seen(ViewerKind.REMOTE) == world.seen(
        ViewerKind.FLOOR
    )


def test_one_issue_voted_in_public_does_not_name_the_others() -> None:
    world = Series(LIST).given(SHUT)
    world.series_id = world.meeting.next_id
    world.given((CLERK, ISSUES), OPEN).decided(SubjectKind.ISSUE, "1")
    assert world.seen(ViewerKind.PUBLIC)["order"] == ("1",)


def test_words_for_the_wall_stay_behind_also_when_an_undo_brings_them_back() -> None:
    first, second = (ShowScene(kind=SceneKind.NOTICE, text=text) for text in (SECRET, WHY))
    world = hall().given(SHUT, (CHAIR, first), (CHAIR, second), OPEN)
    assert seen(world)["scene"]["follow"]
    assert seen(world.given((CHAIR, Undo(number=world.meeting.number - 1))))["scene"]["follow"]
    assert seen(world.given((CHAIR, second)))["scene"]["text"] == WHY


def test_a_group_s_private_discussion_is_neither_counted_nor_summed_up() -> None:
    world = Groups().given(SHUT).begun().given(("A4", OpenRegistration(room="to1")))
    world.spoken("A10").given(finished(), ("A4", SUMMARY))
    world.given((CHAIR, ShowScene(kind=SceneKind.SUMMARY, summary="g:to1")), OPEN)
    shown = seen(world)
    assert (shown["groups"]["summaries"], shown["groups"]["rooms"]["to1"]["spoken"]) == ({}, 0)
    assert "summary" not in shown["scene"]
    world.given(("A5", FinishItem(room="to2", item="g")), (CHAIR, StartItem(item="p")))
    world.given((CHAIR, OpenRegistration()), ask("A10"))
    turns = [
        [*seen(world, eyes)["floor"]["queue"].values()]
        for eyes in (ViewerKind.HALL, ViewerKind.DESK)
    ]
    assert [waiting["turns"] for [waiting] in turns] == [0, 1]


def test_a_question_registered_in_private_is_told_when_it_is_put_in_public() -> None:
    world = askings.questioning().given(SHUT, askings.register("A5", SECRET))
    askings.called(world.given(askings.register("A6", WHY)), "A5", "A6")
    askings.asks(world, "A6").given(OPEN)
    assert seen(world)["questioning"]["questions"] == {}
    shown = seen(askings.asks(world, "A5"))["questioning"]
    assert [one["topic"] for one in shown["questions"].values()] == [SECRET]
    assert shown["round"]["questions"] == shown["order"]


def test_a_question_begun_in_public_stays_known_though_it_ends_in_private() -> None:
    world = askings.called(askings.questioning("A5"), "A5")
    world.given((CHAIR, GiveFloor(request=askings.question(world, "A5").request or "")), SHUT)
    askings.ends(world).given(OPEN)
    assert seen(world)["questioning"] == seen(world, ViewerKind.FLOOR)["questioning"]


def test_the_desk_sees_who_in_the_queue_is_shut_out() -> None:
    world = Voting(speak_only_present=False)
    world.given((CHAIR, StartItem(item="2")), (CHAIR, OpenRegistration()), ask("A82"), ask("A5"))
    queue = seen(world.given(SHUT), ViewerKind.DESK)["floor"]["queue"].values()
    assert {one["person"]: one.get("shut_out") for one in queue} == {"A82": True, "A5": None}


def test_who_was_elected_in_private_is_told_neither_by_the_list_nor_by_an_approval() -> None:
    world = Electing().planned().named("ct", "Lê Văn An").listed()
    before = seen(world)["elections"]
    world.given(SHUT).round("ct").result(y=80).given(OPEN)
    [who] = world.election.elected
    approval = RecordApproval(election=world.election_id, candidate=who, document="1", date="2")
    assert seen(world.given((CLERK, approval)))["elections"] == before


def test_candidates_named_in_private_are_told_by_a_public_ballot() -> None:
    world = Electing().given(SHUT).planned(DEPUTY).named("pct", "Lê Văn An", "Hồ Thị Bé").listed()
    world.given(OPEN, (CHAIR, StartItem(item="1"))).asked(world.ballot("pct"))
    assert "Lê Văn An" not in str(seen(world))
    assert "Lê Văn An" in str(seen(world.let_open())["elections"])
    [election] = seen(world.result(yy=80))["elections"]["elections"].values()
    assert [one["ended"] for one in election["candidates"].values()] == ["elected"] * 2


def test_presses_after_many_closed_times_make_no_other_part_anew() -> None:
    world = hall()
    for _ in range(CACHE_SIZE + 1):
        assert SECRET not in str(seen(world.given(SHUT, (CHAIR, INSERT), OPEN).prepared()))
    veils = world.meeting.privacy.kept_from(frozenset({ViewerKind.HALL}))
    before = without_closed_periods(world.opened().meeting, veils)
    after = without_closed_periods(world.pressed(["A5"]).meeting, veils)
    assert (after.items is before.items, after.votes is before.votes) == (True, False)
