"""What `test_voting.py` shares with other tests."""

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Choice
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_start import PrepareVote
from tests.chair_console.chamber import PRESENT, Chamber
from tests.delegate_ui.sitting import CHAIR, RESOLUTION, RESOLUTION_TITLE

BEGUN = (CHAIR, StartItem(item=RESOLUTION))
VOTERS = PRESENT[:12]


def prepared(**more: object) -> tuple[str, PrepareVote]:
    """Say that the vote on the resolution has been prepared."""
    fields: dict[str, object] = {"title": RESOLUTION_TITLE, "item": RESOLUTION, **more}
    return CHAIR, PrepareVote(**fields)  # type: ignore[arg-type]


async def vote_of(chamber: Chamber, stage: str) -> str:
    """Return the vote before the room once it is at this stage."""
    desk = await chamber.screen(CHAIR, "desk")
    await desk.until(lambda parts: parts.get("vote", {}).get("stage") == stage)
    return str(desk.parts["vote"]["id"])


async def press(chamber: Chamber, vote: str, *people: str, choice: Choice = Choice.FOR) -> None:
    """Let people press a choice on their tablets."""
    for person in people:
        await chamber.ask(person, CastBallot(vote=vote, choice=choice), "tablet")
