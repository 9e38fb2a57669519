"""The demonstration's session on its last day, served by any installation, and votes in it."""

import subprocess
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from hub.auth.service import Door
from hub.meeting.speaking.floor import EndSpeech
from hub.meeting.state.vote_state import A_MOTION
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.web.users import prefixed_cookie_name
from nghitruong.demo.screen import SocketScreen
from tests.hub.served import Hub, Launch, PatientScreen

CHAIR, CLERK = "HG001", "VP01"


def launcher(python: str, *options: str) -> Launch:
    def launch(arguments: list[str], environment: dict[str, str]) -> subprocess.Popen[bytes]:
        command = [str(Path(python).with_name("nghitruong")), *arguments, *options]
        return subprocess.Popen(command, env=environment, cwd="/", stdout=subprocess.DEVNULL)

    return launch


def cookies_of(hub: Hub, person: str, door: Door) -> dict[str, str]:
    [token] = hub.cookies(person, door).values()
    return {prefixed_cookie_name(door, secure=hub.url.startswith("https")): token}


def desk_of(hub: Hub, person: str) -> SocketScreen:
    url = f"{hub.url.replace('http', 'ws')}/live?screen=desk&session=1"
    return PatientScreen(url, cookies_of(hub, person, Door.DESK), ssl=hub.trust(), proxy=None)


@asynccontextmanager
async def open_vote(chair: SocketScreen) -> AsyncIterator[str]:
    """Give the id of an open vote, whose result is declared at the end."""
    if speech := chair.parts["floor"].get("speech"):
        await chair.ask(EndSpeech(speech=speech["id"]))
    vote = str(
        (await chair.ask(PrepareVote(title="Biểu quyết thử", about=A_MOTION, seconds=900)))[
            "number"
        ]
    )
    await chair.ask(OpenVote(vote=vote))
    yield vote
    await chair.ask(CloseVote(vote=vote))
    await chair.ask(DeclareResult(vote=vote))
    await chair.until(lambda parts: parts["vote"]["stage"] == "declared")
