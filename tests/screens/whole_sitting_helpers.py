"""What `test_whole_sitting.py` shares with other tests."""

from hub.meeting.kinds import Choice
from hub.meeting.votes.ballots import CastBallot
from nghitruong.demo.screen import SocketScreen


async def cast(screen: SocketScreen) -> None:
    """Vote in favour as soon as the tablet shows the vote open."""
    await screen.until(lambda parts: parts.get("vote", {}).get("stage") == "open")
    await screen.ask(CastBallot(vote=screen.parts["vote"]["id"], choice=Choice.FOR))
