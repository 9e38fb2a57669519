"""A vote's subject decides what it replaces and which amendments it has. Its title does not."""

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.confirmations import unconfirmed
from hub.meeting.agenda.progress import progress
from hub.meeting.kinds import ItemKind, SubjectKind, VoteKind
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.sitting.disclosure import matters_of
from hub.meeting.state.election_state import Post
from hub.meeting.state.vote_state import A_MOTION, THE_DRAFT, Subject
from hub.meeting.votes.adopted_amendments import adopted_amendments
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.descriptions import vote_kind
from hub.meeting.votes.effective_results import replaced_by_title
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import PrepareVote, RepeatVote
from tests.hub.meeting.sentences import CHAIR
from tests.hub.meeting.votes.test_effective_results import FEES, ON_FEES, WHY, Council
from tests.hub.meeting.voting import PROCEDURE, without_subjects

CONFIRMING = "Nghị quyết xác nhận kết quả bầu Ủy viên"


def amended(hall: Council, item: str = "fees") -> str:
    key = hall.do(ProposeAmendment(item=item, text="Bỏ khoản 2", body="Ban"))
    return hall.decide(PrepareVote(title="Sửa", about=Subject(kind=SubjectKind.AMENDMENT, of=key)))


def elect(hall: Council, item: str = "fees") -> PrepareVote:
    """Hold an election under an item, and return the vote that would confirm it."""
    post = Post(id="p", name="Ủy viên", proposer="Chủ tịch")
    key = hall.do(PlanElection(title="Bầu", posts=(post,), item=item))
    hall.do(Nominate(election=key, post="p", name=f"An {key}", by="Chủ tịch"))
    listed = hall.decide(PrepareVote(title="Danh sách", about=PROCEDURE))
    hall.do(CloseCandidates(election=key, vote=listed))
    hall.sheet(PrepareElection(title="Bầu", election=key, parts=("p",), item=item), "elected")
    about = Subject(kind=SubjectKind.CONFIRMATION, of=key)
    return PrepareVote(title=CONFIRMING, item=item, about=about)


def relief(name: str) -> PrepareVote:
    return PrepareVote(title=FEES, item="fees", about=Subject(kind=SubjectKind.RELIEF, part=name))


def test_no_other_decision_replaces_a_draft_or_takes_its_amendments() -> None:
    hall = Council()
    amended(hall)
    fees = hall.decide(ON_FEES)
    others = elect(hall), relief("An"), replace(ON_FEES, about=A_MOTION)
    votes = [hall.meeting.votes[key] for key in [fees, *map(hall.decide, others)]]
    assert (hall.results.replacements, hall.results.drafts) == ((), {"fees": fees})
    assert [len(adopted_amendments(hall.meeting, vote)) for vote in votes] == [1, 0, 0, 0]
    kinds = [vote_kind(hall.meeting, vote) for vote in votes[1:3]]
    assert (kinds, unconfirmed(hall.meeting)) == ([VoteKind.CONFIRMATION, VoteKind.RELIEF], [])
    assert list(matters_of(hall.meeting, votes[1])) == [("item", "fees")]


def test_an_election_and_its_item_s_draft_each_owe_their_own_vote() -> None:
    hall = Council()
    confirmation = hall.decide(elect(hall))
    assert "fees" in progress(hall.meeting).owed
    hall.do(AnnulVote(vote=confirmation, reason=WHY))
    hall.decide(ON_FEES)
    assert [each.item for each in unconfirmed(hall.meeting)] == ["fees"]


def test_a_confirmation_keeps_its_ballot_and_not_the_amendments_of_its_item() -> None:
    hall = Council()
    amendment, confirming = amended(hall), elect(hall)
    ballot = list(hall.meeting.votes)[-1]
    hall.decide(confirming)
    hall.refused(CHAIR, AnnulVote(vote=ballot, reason=WHY), "later_vote_depends")
    hall.do(AnnulVote(vote=amendment, reason=WHY))
    assert hall.results.status[amendment] == "annulled"


def test_the_same_subject_replaces_a_result_in_any_words() -> None:
    hall = Council()
    confirming = elect(hall, "persons")
    first = hall.decide(confirming), hall.decide(relief("Lê An")), hall.decide(ON_FEES)
    again = [replace(vote, title="Lần nữa") for vote in (confirming, relief("lê  an"), ON_FEES)]
    for vote in (relief("Bình"), *again):
        hall.decide(vote)
    hall.decide(elect(hall, "persons"))
    assert tuple(entry.earlier for entry in hall.results.replacements) == first
    assert replaced_by_title(hall.meeting) == []


def test_a_confirmation_decides_the_item_that_the_programme_has_for_it() -> None:
    hall = Council()
    item = replace(hall.meeting.items["roads"], title=CONFIRMING, kind=ItemKind.VOTE)
    hall.meeting = replace(hall.meeting, items={**hall.meeting.items, "roads": item})
    vote = hall.decide(elect(hall, "roads"))
    assert hall.results.drafts == {"roads": vote}
    again = hall.do(replace(ON_FEES, item="roads"))
    assert hall.results.replaces(again) == (vote,)


@pytest.mark.parametrize(
    ("title", "item", "expected"),
    [
        ("Đặt tên đường", "roads", THE_DRAFT),
        ("Nghị quyết về rừng", "several", A_MOTION),
        ("Miễn nhiệm ông Hùng", "persons", A_MOTION),
        ("Tiếp tục làm việc", None, A_MOTION),
        ("Mời Giám đốc Sở báo cáo thêm", "fees", "subject_needed_decided"),
        (FEES, "roads", "subject_needed_decided"),
        ("Thông qua nghị quyết về đất (lần 2)", "several", "subject_needed_decided"),
        ("Nghỉ giải lao", "roads", "subject_needed"),
        ("Nghỉ giải lao", "persons", "subject_needed"),
        ("Thông qua Điều 1", "roads", "subject_needed"),
        (CONFIRMING, "roads", "subject_needed"),
    ],
)
def test_a_vote_without_a_subject_is_refused_if_in_doubt(title, item, expected) -> None:
    hall, vote = Council(), PrepareVote(title=title, item=item)
    hall.decide(ON_FEES)
    hall.decide(PrepareVote(title="Nghị quyết về đất", item="several"))
    if isinstance(expected, str):
        hall.refused(CHAIR, vote, expected)
    else:
        key = hall.do(vote)
        assert hall.meeting.votes[key].about == expected


def test_under_an_election_only_the_item_s_own_title_needs_no_subject() -> None:
    hall = Council()
    elect(hall)
    hall.refused(CHAIR, PrepareVote(title="Nghị quyết nhân sự", item="fees"), "subject_needed")
    vote = hall.decide(PrepareVote(title=FEES, item="fees"))
    assert hall.results.drafts == {"fees": vote}


@pytest.mark.parametrize(
    "about",
    [
        THE_DRAFT,
        Subject(kind=SubjectKind.CONFIRMATION, of="7"),
        Subject(kind=SubjectKind.RELIEF, part=" "),
        Subject(kind=SubjectKind.MOTION, of="7"),
    ],
)
def test_an_incomplete_subject_is_refused(about) -> None:
    Council().refused(CHAIR, PrepareVote(title=FEES, about=about), "subject_incomplete")


def test_a_repeat_stays_on_its_item() -> None:
    hall = Council()
    moved = PrepareVote(title=FEES, item="roads", repeats=hall.decide(ON_FEES))
    hall.refused(CHAIR, moved, "vote_on_other_subject")


def test_an_old_result_that_a_title_replaced_is_listed_until_that_vote_is_annulled() -> None:
    hall = Council()
    with without_subjects():
        first = hall.decide(replace(ON_FEES, about=None))
        hall.do(AnnulVote(vote=(failed := hall.decide(RepeatVote(vote=first))), reason=WHY))
        fees = hall.decide(RepeatVote(vote=failed))
        confirmation = hall.decide(replace(elect(hall), about=None))
    assert hall.results.status[fees] == "replaced"
    assert replaced_by_title(hall.meeting) == [(fees, confirmation)]
    hall.do(AnnulVote(vote=confirmation, reason=WHY))
    assert (hall.results.status[fees], replaced_by_title(hall.meeting)) == ("stands", [])


def test_a_motion_among_several_drafts_has_and_keeps_no_amendment() -> None:
    hall = Council()
    amendment = amended(hall, "several")
    motion = hall.decide(PrepareVote(title="Việc khác", item="several", about=A_MOTION))
    assert adopted_amendments(hall.meeting, hall.meeting.votes[motion]) == {}
    hall.do(AnnulVote(vote=amendment, reason=WHY))
    assert hall.results.status[amendment] == "annulled"


def test_a_relief_does_not_stand_for_the_election_that_its_item_owes() -> None:
    hall = Council()
    item = replace(hall.meeting.items["persons"], title="Bầu Ủy viên UBND tỉnh")
    hall.meeting = replace(hall.meeting, items={**hall.meeting.items, "persons": item})
    hall.decide(replace(relief("An"), item="persons"))
    assert "persons" in progress(hall.meeting).owed


def test_an_old_relief_under_a_resolution_does_not_decide_it() -> None:
    hall = Council()
    with without_subjects():
        hall.decide(PrepareVote(title="Miễn nhiệm ông An", item="fees"))
    assert hall.results.drafts == {}
