"""The programme that stands in the guide does word for word what the guide says of it."""

import asyncio
import os
import re
import sys
from pathlib import Path

import pytest

from hub import protocol
from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo.screen import SocketScreen
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES
from tests.hub.protocol.programme import a_hall, at_desk, pin_of
from tests.support.pace import PATIENCE

pytestmark = pytest.mark.slow

WHO = "A7"
OTHERS = tuple(one for one in DELEGATES if one != WHO)
THERE = RecordAttendance(sitting="B1", people=OTHERS, kind=AttendanceKind.PRESENT)


def example() -> str:
    """Return the programme as it stands on the page."""
    [found] = re.findall(r"^```python\n(.*?)^```$", protocol.guide(), re.MULTILINE | re.DOTALL)
    return str(found)


async def told(program: asyncio.subprocess.Process, line: str) -> None:
    """Wait until the programme prints exactly this line next."""
    assert program.stdout is not None
    heard = await asyncio.wait_for(program.stdout.readline(), PATIENCE)
    assert heard.decode() == f"{line}\n"


async def a_vote(chair: SocketScreen, program: asyncio.subprocess.Process) -> None:
    """Let the hall vote, and compare what the programme says of it."""
    vote = str((await chair.ask(PrepareVote(title="Thông qua")))["number"])
    await told(program, "Thông qua: prepared")
    await chair.ask(OpenVote(vote=vote))
    await told(program, "Thông qua: open")
    await chair.until(lambda parts: parts["vote"]["voted"] == {WHO: 1})
    await chair.ask(CloseVote(vote=vote))
    await told(program, "Thông qua: closed")
    await chair.ask(DeclareResult(vote=vote))
    await told(program, "Thông qua: declared")
    await told(program, "Thông qua: not passed, 1 of 85 in favour")


@pytest.mark.no_cover
async def test_it_signs_in_votes_and_tells_the_result(tmp_path: Path) -> None:
    program = tmp_path / "delegate.py"
    program.write_text(example(), encoding="utf-8")
    with a_hall(tmp_path / "data", (CLERK, THERE)) as hub:
        number, pin = pin_of(hub, WHO)
        authority = str(hub.data / "keys" / "authority.pem")
        started = await asyncio.create_subprocess_exec(
            *(sys.executable, str(program), hub.url, number, "for", authority),
            stdout=asyncio.subprocess.PIPE,
            env=os.environ | {"PIN": pin},
            cwd=tmp_path,
        )
        try:
            async with at_desk(hub, CHAIR) as chair:
                await the_sitting(chair, started)
        finally:
            started.kill()
            await started.wait()


async def the_sitting(chair: SocketScreen, program: asyncio.subprocess.Process) -> None:
    await chair.ask(OpenSitting(sitting="B1"))
    await told(program, "Sáng: open")
    await chair.until(lambda parts: WHO in parts["attendance"]["people"])
    await a_vote(chair, program)
    await chair.ask(CloseSitting(sitting="B1"))
    await told(program, "Sáng: closed")
