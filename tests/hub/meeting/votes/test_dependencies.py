"""Results are undone from the latest backwards, and what they set up ends with them."""

import pytest

from hub.errors import UserError
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.agenda_versions import ProposeAgendaChange
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.agenda.progress import THE_BOARD, THE_PROGRAMME
from hub.meeting.kinds import SubjectKind
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.state.election_state import Post
from hub.meeting.state.vote_state import A_MOTION, Subject
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.procedure_views import proceedings_part
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote, RepeatVote
from hub.meeting.votes.vote_subjects import of_candidates
from tests.hub.meeting.sentences import CHAIR, DELEGATES
from tests.hub.meeting.votes.test_effective_results import FEES, ON_FEES, WHY, Council
from tests.hub.meeting.voting import PROCEDURE


def annul(vote):
    return AnnulVote(vote=vote, reason=WHY)


def blocked_by(hall, title, *commands):
    for command in commands:
        with pytest.raises(UserError, match="later_vote_depends") as refusal:
            hall.do(command)
        assert refusal.value.values == {"title": title}


class Election(Council):
    """Two posts of two seats, with a closed list and a committee."""

    def __init__(self):
        super().__init__()
        posts = tuple(Post(id=key, name=key, seats=2) for key in "pq")
        self.key = self.do(
            StartItem(item="fees"), PlanElection(title="Bầu", posts=posts, item="fees")
        )
        self.do(*(Nominate(election=self.key, post=p, name=p + n) for p in "pq" for n in "12"))
        self.names = self.decide(PrepareVote(title="Danh sách", about=of_candidates(self.key)))
        self.board = self.decide(PrepareVote(title="Ban", item="roads", about=THE_BOARD))
        self.close = CloseCandidates(election=self.key, vote=self.names)
        self.choose = ChooseCommittee(members=DELEGATES[1:4], vote=self.board)
        self.do(self.close, self.choose)

    def ballot(self, title="Vòng 1", post="p"):
        return PrepareElection(title=title, election=self.key, parts=(post,), item="fees")


def test_an_amendment_is_kept_by_every_result_on_the_whole():
    hall = Council()
    key = hall.do(ProposeAmendment(item="fees", text="Bỏ khoản 2", body="Ban"))
    vote = hall.decide(PrepareVote(title="Sửa", about=Subject(kind=SubjectKind.AMENDMENT, of=key)))
    early = hall.do(RepeatVote(vote=vote))
    both, alone = hall.listed(), hall.decide(ON_FEES)
    for title, later in ((FEES, alone), ("Chung", both)):
        blocked_by(hall, title, annul(vote), RepeatVote(vote=vote), OpenVote(vote=early))
        hall.do(annul(later))
    hall.do(annul(vote))


def test_an_article_is_kept_by_the_whole_and_another_question_is_not():
    hall, article = Council(), PrepareVote(title="Thông qua Điều 1", item="fees", about=A_MOTION)
    vote, other = (
        hall.decide(article),
        hall.decide(PrepareVote(title="Giải lao", item="fees", about=PROCEDURE)),
    )
    hall.decide(ON_FEES)
    blocked_by(hall, FEES, annul(vote), RepeatVote(vote=vote))
    hall.do(annul(other))


def test_a_change_of_the_programme_that_was_carried_out_is_not_repeated():
    hall = Council()
    hall.decide(PrepareVote(title="Chương trình", about=THE_PROGRAMME))
    key = hall.do(
        ProposeAgendaChange(alterations=(InsertItem(title="Mới", sitting="B1"),), reason=WHY)
    )
    vote = hall.decide(PrepareVote(title="Thêm", about=Subject(kind=SubjectKind.AGENDA, of=key)))
    hall.refused(CHAIR, RepeatVote(vote=vote), "agenda_vote_stands")


def test_a_ballot_keeps_its_list_and_committee_also_where_they_were_adopted_twice():
    hall = Election()
    again = [hall.decide(RepeatVote(vote=one)) for one in (hall.names, hall.board)]
    hall.do(OpenVote(vote=hall.do(hall.ballot())))
    blocked_by(hall, "Vòng 1", *map(annul, again))


def test_rounds_are_annulled_backwards_and_other_posts_are_left_alone():
    hall = Election()
    first = hall.sheet(hall.ballot(), "elected", "not_reached")
    hall.sheet(hall.ballot(post="q"), "elected", "elected")
    second = hall.sheet(hall.ballot("Vòng 2"), "elected")
    resolution = hall.decide(ON_FEES)
    blocked_by(hall, FEES, annul(second))
    hall.do(annul(resolution))
    blocked_by(hall, "Vòng 2", annul(first), RepeatVote(vote=hall.names))
    hall.do(annul(second), annul(first))
    hall.refused(CHAIR, RepeatVote(vote=second), "election_changed")


@pytest.mark.parametrize("rejected", [True, False])
def test_a_list_and_a_committee_end_with_their_votes(rejected):
    hall = Election()

    def overturn(vote):
        return (
            hall.decide(RepeatVote(vote=vote), passed=False) if rejected else hall.do(annul(vote))
        )

    overturn(hall.board)
    assert hall.meeting.committee is None
    assert hall.advice()[0] == ("counting_board" if rejected else "repeat")
    hall.refused(CHAIR, hall.choose, "not_chosen_openly")
    prepared = hall.do(hall.ballot())
    overturn(hall.names)
    assert hall.advice() == ["close_list" if rejected else "put_away"]
    hall.refused(CHAIR, OpenVote(vote=prepared), "list_open")
    hall.refused(CHAIR, hall.ballot(), "list_open")
    hall.refused(CHAIR, hall.close, "list_not_voted")


def test_a_common_list_shows_the_standing_result_of_each_draft():
    hall = Council()
    both, alone = hall.listed(), hall.decide(ON_FEES, passed=False)
    [series] = proceedings_part(hall.meeting).series.values()
    shown = [(one.vote, one.outcome) for one in series.parts.values()]
    assert shown == [(alone, "rejected"), (both, "adopted")]


def test_a_draft_repeated_alone_does_not_depend_on_its_common_list():
    hall = Council()
    first = hall.listed()
    both = hall.decide(PrepareVote(title="Chung", item="fees", repeats=first))
    alone = hall.decide(ON_FEES)
    hall.do(annul(both))
    assert hall.results.drafts["fees"] == alone
