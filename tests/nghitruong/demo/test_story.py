"""What a visitor of the demonstration finds, and can go on with."""

from datetime import datetime

import pytest

from db.engine import live_engine
from db.migrate import upgrade
from hub.app.operations import create_session
from hub.clock import localtime
from hub.meeting.base import Command, CommandContext
from hub.meeting.kinds import Outcome, SeriesKind, SubjectKind, VoteStage
from hub.meeting.personnel.consequences import Consequence
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.sheet_results import outcomes
from hub.meeting.personnel.sheets import SheetKind
from hub.meeting.questioning.question_report import report
from hub.meeting.sitting.discussion import group_rooms, groups_places
from hub.meeting.speaking.floor import EndSpeech
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Subject
from hub.meeting.step import decide
from hub.meeting.votes.series import PutBack
from hub.meeting.votes.vote_start import PrepareVote
from hub.meeting.votes.vote_subjects import outcome
from nghitruong.demo.story import Story, demonstration_plan, shift_dates

# A morning, a Sunday just after midnight, the first and the last minutes of a year.
HOURS = ("2026-07-09T09:30", "2026-03-01T00:01", "2034-01-01T00:20", "2028-12-31T23:59")


@pytest.fixture(scope="module", params=HOURS)
def told(tmp_path_factory: pytest.TempPathFactory, request: pytest.FixtureRequest) -> Meeting:
    """Return the demonstration's session as it is when it is served for the first time."""
    engine = live_engine(tmp_path_factory.mktemp("story"))
    upgrade(engine)
    now = int(datetime.fromisoformat(f"{request.param}+07:00").timestamp()) * 1_000_000
    story = Story(shift_dates(demonstration_plan(), localtime(now)), now)
    meeting = create_session(engine, story.tell).meeting
    engine.dispose()
    assert meeting.at <= now
    return meeting


def may(meeting: Meeting, who: str, command: Command) -> bool:
    """Say whether somebody could ask this now; UserError passes through."""
    return bool(decide(meeting, CommandContext(who, meeting.at), command)[1])


@pytest.mark.slow
def test_the_programme_was_adopted_and_changed_by_vote(told: Meeting) -> None:
    first, second = told.procedure.versions
    assert (first.voted, [one.kind for one in second.voted]) == ((), ["added", "added"])
    assert len(second.agenda) == len(first.agenda) + 2
    assert told.votes[second.vote].result is not None


def test_a_common_list_with_a_draft_taken_out_waits_to_be_voted_on(told: Meeting) -> None:
    lists = {one.kind: one for one in told.procedure.series.values()}
    consent, issues = lists[SeriesKind.CONSENT], lists[SeriesKind.ISSUES]
    [out] = [part for part in consent.parts.values() if part.out_by]
    assert may(told, out.out_by or "", PutBack(series=consent.id, part=out.id))
    about = Subject(kind=SubjectKind.CONSENT, of=consent.id)
    assert outcome(told, about) is Outcome.WAITING
    clerk = next(one.id for one in told.people.values() if "clerk" in one.roles)
    assert may(told, clerk, PrepareVote(title=consent.title, about=about))
    parts = (Subject(kind=SubjectKind.ISSUE, of=issues.id, part=part) for part in issues.parts)
    assert {outcome(told, part) for part in parts} == {Outcome.ADOPTED}
    assert len(told.procedure.amendments) == 2


def test_the_election_needs_another_ballot(told: Meeting) -> None:
    [election] = told.elections.values()
    names = [told.people[one.person or ""].name for one in election.candidates.values()]
    assert (len(names), len(election.elected), election.free("p1")) == (3, 1, 1)
    assert sorted(election.last.values()) == ["elected", "not_reached", "not_reached"]
    clerk = next(one.id for one in told.people.values() if "clerk" in one.roles)
    again = PrepareElection(title="Bầu lần hai", election=election.id, parts=("p1",))
    assert may(told, clerk, again)


def test_a_rating_is_declared_and_something_follows_for_one(told: Meeting) -> None:
    [vote] = [
        one
        for one in told.votes.values()
        if one.sheet and one.sheet.kind is SheetKind.CONFIDENCE_RATING
    ]
    assert (vote.stage, vote.sheet and len(vote.sheet.excluded)) == (VoteStage.DECLARED, 2)
    follows = [str(one) for one in outcomes(vote)]
    milder = Consequence.MAY_RESIGN_ELSE_CONFIDENCE_VOTE
    assert (follows.count("none"), follows.count(str(milder))) == (11, 1)


def test_every_group_has_spoken_and_sent_its_own_summary(told: Meeting) -> None:
    assert len(groups_places(told)) == 85
    for key in group_rooms(told):
        assert told.rooms[key].presiding
        assert told.rooms[key].secretary
    summaries = told.procedure.summaries.values()
    assert [len(one.speakers) for one in summaries] == [3] * 4
    assert len({one.points for one in summaries}) == 4


def test_there_is_somebody_on_the_floor_and_something_owed(told: Meeting) -> None:
    room = told.rooms["hall"]
    assert room.speech is not None
    assert len(room.queue) == 3
    assert {told.people[told.requests[key].person].room for key in room.queue} == {"hall"}
    assert may(told, room.presiding or "", EndSpeech(speech=room.speech.id))
    figures = report(told, localtime(told.at).date()).figures
    assert (figures.owed, figures.promises) == (2, 3)
