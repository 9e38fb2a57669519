"""What `test_dependencies.py` shares with other tests."""

import pytest

from hub.errors import UserError
from hub.meeting.votes.vote_results import AnnulVote
from tests.hub.meeting.votes.effective_results_helpers import WHY


def annul(vote):
    return AnnulVote(vote=vote, reason=WHY)


def blocked_by(hall, title, *commands):
    for command in commands:
        with pytest.raises(UserError, match="later_vote_depends") as refusal:
            hall.do(command)
        assert refusal.value.values == {"title": title}
