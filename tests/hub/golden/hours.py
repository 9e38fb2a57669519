"""A golden journal of a machine whose clock is behind: `python -m tests.hub.golden.hours`, once."""

from hub.meeting.base import HUB_ACTOR, SECOND
from hub.meeting.sitting.hours import CompareClocks, ConfirmHour
from hub.meeting.sitting.session import OpenSitting
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.sentences import CHAIR, plan

NAME = "v7-hours"


def lived() -> Written:
    """Let everything of it happen once."""
    council = Written(plan())
    council.ask(HUB_ACTOR, CompareClocks(machine=3600 * SECOND))
    council.ask(CHAIR, OpenSitting(sitting="B1"))
    council.ask(CHAIR, ConfirmHour())
    return council


if __name__ == "__main__":
    keep(NAME, lived().chain.rows)
