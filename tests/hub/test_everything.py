"""Random people do random things: screens then show just what they may, and the record holds."""

import random
from collections import Counter

import pytest

from hub.meeting import views
from hub.meeting.base import HALL
from hub.meeting.kinds import Choice, Visibility
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.ballots import CastBallot
from tests.hub.everything_helpers import RUNS, House, live_through
from tests.hub.meeting.anybody import KINDS, Crowd
from tests.hub.meeting.secrecy import betrayals
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.meeting.voting import PRESENT_80, Voting

EACH_KIND = 1


def missing(accepted: Counter[str]) -> set[str]:
    """Return what nobody has done yet."""
    return {kind.__name__ for kind in KINDS if accepted[kind.__name__] < EACH_KIND}


def try_everything(seeds: range, more: range = range(0)) -> Counter[str]:
    """Let as many crowds loose on as many meetings, and more while something was not done yet.

    Return what was done, by the command's name.
    """
    accepted: Counter[str] = Counter()
    for seed in (*seeds, *more):
        if seed in more and not missing(accepted):
            break
        chance = random.Random(seed)
        house, crowd = House(chance), Crowd(chance, accepted)
        live_through(house, crowd, chance)
        assert house.replayed() == house.meeting
        assert crowd.refused, "everything is allowed"
        accepted.update(crowd.accepted)
    return accepted


def test_what_is_not_for_these_eyes_is_found_out() -> None:
    """What watches over the secrets would see each of them betrayed."""
    voting = Voting().here(PRESENT_80).opened(visibility=Visibility.AFTER_CLOSE)
    voting.when("A5", CastBallot(vote=voting.vote_id, choice=Choice.FOR))
    look = views.ViewContext(voting.meeting, HALL, ViewerKind.CLERK)
    clerks = {name: views.part_json(name, look) for name in views.parts_for(ViewerKind.CLERK)}
    assert list(betrayals(voting.meeting, ViewerKind.CLERK, CLERK, clerks)) == []
    found = set(betrayals(voting.meeting, ViewerKind.PUBLIC, "", clerks))
    assert {"vote: who has voted", "vote: the counts", "the desk's notices"} <= found
    voting.closed().given((CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")))
    assert "people is shown of a closed sitting" in set(
        betrayals(voting.meeting, ViewerKind.OBSERVER, "O1", clerks)
    )


@pytest.mark.slow
@pytest.mark.timeout(600)  # in a worker of a measured run it takes three times as long as alone
@pytest.mark.no_cover
async def test_whatever_is_done_screens_journal_and_secrets_hold() -> None:
    assert missing(try_everything(range(RUNS), range(RUNS, 3 * RUNS))) == set()


@pytest.mark.soak
async def test_however_often_it_is_done_screens_journal_and_secrets_hold() -> None:
    try_everything(range(RUNS, 100 * RUNS))
