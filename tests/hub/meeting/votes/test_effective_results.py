"""A matter has one standing result, whichever way a second one comes about."""

import pytest

from hub.meeting.agenda.agenda import FinishItem, ReopenItem, StartItem, agenda_part
from hub.meeting.agenda.agenda_versions import ProposeAgendaChange
from hub.meeting.agenda.guidance import next_steps
from hub.meeting.agenda.programme import DropItem
from hub.meeting.agenda.progress import THE_PROGRAMME
from hub.meeting.base import HALL, Command
from hub.meeting.desk_part import desk_part
from hub.meeting.kinds import AttendanceKind, ItemKind, Outcome, SceneKind, SeriesKind, SubjectKind
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.personnel.sheet_results import SheetDeclared
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import SheetLine
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.election_state import Post
from hub.meeting.state.meeting import Item
from hub.meeting.state.vote_state import THE_DRAFT, Subject
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.effective_results import Results, replaced_by_title, results_of
from hub.meeting.votes.overturned_results import overturned_items
from hub.meeting.votes.series import Part, PrepareSeries, TakeOut
from hub.meeting.votes.vote_progress import halt_shape
from hub.meeting.votes.vote_results import AnnulVote, VoteAnnulled
from hub.meeting.votes.vote_start import OpenVote, PrepareVote, RepeatVote
from hub.meeting.votes.vote_subjects import outcome
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, Sitting85, people, plan
from tests.hub.meeting.voting import AGAINST, FOR, Voting, without_subjects

WHY = "Có đại biểu bấm nhầm"
FEES = "Nghị quyết quy định mức thu học phí"
PROGRAMME = "Thông qua chương trình kỳ họp"
TITLES = {
    "programme": PROGRAMME,
    "fees": FEES,
    "roads": "Nghị quyết đặt tên đường",
    "several": "Thông qua các nghị quyết",
    "persons": "Miễn nhiệm Ủy viên UBND tỉnh",
}


class Council(Voting):
    """Six delegates, of whom four are present and needed."""

    def __init__(self) -> None:
        few = tuple(one for one in people() if one.id in (*DELEGATES[:6], CLERK))
        items = (Item(id=k, title=v, kind=ItemKind.VOTE, sitting="B1") for k, v in TITLES.items())
        Sitting85.__init__(self, plan(people=few, items=tuple(items)))
        self.here(DELEGATES[:4]).ask(CHAIR, OpenSitting(sitting="B1"))

    @property
    def results(self) -> Results:
        return results_of(self.meeting)

    def do(self, *commands: Command) -> str:
        for command in commands:
            made = self.meeting.next_id
            self.after(1).ask(CHAIR, command)
        return made

    def decide(self, command: Command, *, passed: bool = True, reason: str | None = None) -> str:
        self.vote_id = self.do(command)
        self.do(OpenVote(vote=self.vote_id, repeat_reason=reason))
        return self.pressed(DELEGATES[:4], FOR if passed else AGAINST).closed().declared().vote_id

    def sheet(self, command: Command, *outcomes: str) -> str:
        vote = self.do(command)
        self.given_event(SheetDeclared(vote=vote, outcomes=outcomes, needed=4, base=6))
        return vote

    def listed(self) -> str:
        parts = tuple(Part(title=TITLES[item], item=item) for item in ("fees", "roads"))
        series = self.do(PrepareSeries(kind=SeriesKind.CONSENT, title="Chung", parts=parts))
        return self.decide(
            PrepareVote(title="Chung", about=Subject(kind=SubjectKind.CONSENT, of=series))
        )

    def advice(self) -> list[str]:
        return [step.kind for step in next_steps(self.meeting, HALL)]


ON_FEES = PrepareVote(title=FEES, item="fees", about=THE_DRAFT)


@pytest.mark.parametrize(
    ("item", "first", "second", "same"),
    [
        ("fees", FEES, "Biểu quyết lại toàn văn dự thảo (lần 2)", True),
        ("fees", FEES, "Mức học phí đã chỉnh lý", True),
        ("fees", FEES, "Nghị quyết sửa đổi Điều 3 về học phí", True),
        ("fees", "Thông qua Điều 1", "Thông qua Điều 2", False),
        ("fees", "Điều 2 của Nghị quyết", FEES, False),
        ("fees", FEES, "Mời Giám đốc Sở báo cáo thêm", False),
        ("several", "Nghị quyết về đất", "Nghị quyết về rừng", False),
        ("several", "Nghị quyết về đất", "Thông qua dự thảo nghị quyết về đất (lần 2)", True),
        ("persons", "Miễn nhiệm ông Hùng", "Miễn nhiệm ông Hưng", False),
        ("persons", "Miễn nhiệm ông Hùng", "Miễn nhiệm ông Hùng.", True),
        ("programme", PROGRAMME, PROGRAMME, True),
        (None, "Tiếp tục làm việc", "Tiếp tục làm việc", False),
        (None, "Nghị quyết về đất", "Nghị quyết về đất", True),
    ],
)
def test_old_votes_are_on_the_same_matter_by_their_titles(item, first, second, same) -> None:
    hall = Council()
    with without_subjects():
        votes = [hall.decide(PrepareVote(title=title, item=item)) for title in (first, second)]
    assert replaced_by_title(hall.meeting) == ([tuple(votes)] if same else [])
    assert [hall.results.status[one] for one in votes] == [
        "replaced" if same else "stands",
        "stands",
    ]


@pytest.mark.parametrize(
    ("passed", "reason", "conflict"),
    [(False, None, True), (False, WHY, False), (True, None, False)],
)
def test_another_outcome_without_a_reason_is_a_conflict(passed, reason, conflict) -> None:
    hall = Council()
    first = hall.decide(ON_FEES)
    second = hall.decide(ON_FEES, passed=passed, reason=reason)
    assert [one[1:] for one in hall.results.replacements] == [
        (first, second, reason or "", conflict)
    ]
    assert hall.results.drafts == {"fees": second}
    hall.refused(CHAIR, ShowScene(kind=SceneKind.RESULT, vote=first), "result_replaced")


def test_an_annulled_or_abandoned_repeat_leaves_the_first_result_standing() -> None:
    hall = Council()
    first = hall.given((CHAIR, StartItem(item="fees"))).decide(ON_FEES)
    hall.do(AnnulVote(vote=hall.decide(RepeatVote(vote=first), passed=False), reason=WHY))
    assert hall.advice() == []
    third = hall.do(RepeatVote(vote=first))
    assert (hall.results.drafts, hall.results.replaces(third)) == ({"fees": first}, (first,))
    hall.refused(CHAIR, OpenVote(vote=third, repeat_reason=" "), "reason_needed")


def test_a_reopened_draft_is_not_done_and_leaves_the_rest_of_its_list_standing() -> None:
    hall = Council()
    both = hall.listed()
    hall.do(StartItem(item="fees"), FinishItem(item="fees"), ReopenItem(item="fees", reason=WHY))
    assert not agenda_part(hall.meeting, HALL).items["fees"].decided
    assert "fees" in desk_part(hall.meeting, HALL).ahead.items
    hall.do(StartItem(item="fees"))
    [step] = next_steps(hall.meeting, HALL)
    hall.do(OpenVote(vote=(vote := hall.do(step.command))), AnnulVote(vote=vote, reason=WHY))
    assert hall.advice() == []
    alone = hall.decide(step.command, passed=False)
    assert hall.results.drafts == {"fees": alone, "roads": both}
    assert hall.results.status[both] == "partly_replaced"
    hall.do(RepeatVote(vote=both))
    series = hall.meeting.votes[both].about.of
    hall.refused(CHAIR, TakeOut(series=series, part="2"), "consent_vote_opened")


def test_a_rating_is_replaced_person_by_person() -> None:
    hall, persons = Council(), (SheetLine(name="An"), SheetLine(name="Bình"))
    both = hall.sheet(PrepareRating(title="Phiếu", persons=persons), "none", "none")
    hall.sheet(PrepareRating(title="Phiếu", persons=persons[1:]), "dismissal")
    assert hall.results.status[both] == "partly_replaced"
    assert [one.conflict for one in hall.results.replacements] == [True]


def test_an_older_journal_keeps_the_round_after_an_annulled_one() -> None:
    hall, post = Council(), Post(id="p", name="Ủy viên", seats=2, proposer="Chủ tịch")
    key = hall.do(PlanElection(title="Bầu", posts=(post,)))
    _, second = (
        hall.do(Nominate(election=key, post="p", name=name, by="Chủ tịch"))
        for name in ("An", "Bình")
    )
    hall.do(CloseCandidates(election=key, vote=hall.decide(PrepareVote(title="Danh sách"))))
    ballot = PrepareElection(title="Bầu", election=key, parts=("p",))
    first = hall.sheet(ballot, "elected", "not_reached")
    hall.sheet(ballot, "elected")
    assert hall.results.replacements == ()
    hall.given_event(VoteAnnulled(vote=first, reason=WHY))
    assert hall.meeting.elections[key].elected == (second,)


def test_the_drafts_that_a_command_would_overturn() -> None:
    hall = Council()
    proposed = hall.do(ProposeAmendment(item="fees", text="Bỏ khoản 2", body="Ban"))
    about = Subject(kind=SubjectKind.AMENDMENT, of=proposed)
    amendment, both = hall.decide(PrepareVote(title="Sửa", about=about)), hall.listed()
    again = hall.do(ON_FEES)
    annul = [AnnulVote(vote=vote, reason=WHY) for vote in (amendment, both, again)]
    found = [overturned_items(hall.meeting, one) for one in (*annul, OpenVote(vote=again), ON_FEES)]
    assert found == [{"fees"}, {"fees", "roads"}, None, {"fees"}, {"fees"}]
    assert overturned_items(hall.meeting, CloseSession()) is None
    hall.do(CloseSitting(sitting="B1"), CloseSession(), annul[1])
    assert (hall.results.drafts, outcome(hall.meeting, about)) == ({}, Outcome.ADOPTED)
    hall.refused(CHAIR, annul[2], "session_closed")


def test_a_rejected_or_annulled_programme_is_put_again_under_any_item() -> None:
    hall = Council().given((CHAIR, StartItem(item="programme")))
    failed = hall.decide(
        PrepareVote(title=PROGRAMME, item="programme", about=THE_PROGRAMME), passed=False
    )
    assert hall.advice() == ["adopt_agenda"]
    hall.do(StartItem(item="fees"))
    assert desk_part(hall.meeting, HALL).ahead.failed_programme == failed
    adopted = hall.decide(next_steps(hall.meeting, HALL)[0].command, reason=WHY)
    assert (hall.results.status[failed], hall.advice()) == ("replaced", ["vote"])
    hall.do(AnnulVote(vote=failed, reason=WHY), AnnulVote(vote=adopted, reason=WHY))
    assert desk_part(hall.meeting, HALL).ahead.failed_programme == adopted
    hall.do(
        StartItem(item="programme"),
        ProposeAgendaChange(alterations=(DropItem(item="roads"),), reason=WHY),
    )
    assert hall.advice()[-1] == "change_agenda"
    assert "adopt_agenda" not in hall.advice()


@pytest.mark.parametrize(
    ("choice", "pressed", "coming", "excluded"),
    [
        (FOR, 3, ("A5",), 1),
        (FOR, 4, ("A5",), None),
        (FOR, 3, ("A4",), None),
        (AGAINST, 3, ("A4", "A5"), None),
    ],
)
def test_a_halted_vote_is_better_repeated_if_newcomers_could_decide_it(
    choice, pressed, coming, excluded
) -> None:
    hall = Council().opened().pressed(DELEGATES[:pressed], choice)
    hall.ask(CLERK, RecordAttendance(sitting="B1", people=("A4",), kind=AttendanceKind.LEFT_EARLY))
    assert halt_shape(hall.here(coming).meeting, hall.vote, desk=True).excluded == excluded
    assert halt_shape(hall.meeting, hall.vote, desk=False).excluded is None
