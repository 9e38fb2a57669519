"""What the guide says of ids, of the sitting named and of a sitting in private is so."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from msgspec import Struct

from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.notices import CallSecretary
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.vote_start import PrepareVote
from nghitruong.demo.screen import Refusal
from tests.hub.golden.helpers import JOURNALS
from tests.hub.golden.journals import lines_of, steps
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import Hub

COMMON = {"session", "own"}


def things(meeting: Meeting) -> Iterator[tuple[str, str]]:
    """Yield everything a meeting holds under an id of its own."""
    holders: tuple[Struct, ...] = (meeting, meeting.questioning, meeting.procedure)
    for holder in holders:
        for field in holder.__struct_fields__:
            held: Any = getattr(holder, field)
            if isinstance(held, dict):
                yield from ((field, key) for key, one in held.items() if hasattr(one, "id"))


@pytest.mark.slow
@pytest.mark.parametrize("path", JOURNALS, ids=lambda path: path.stem)
def test_what_comes_about_is_called_after_its_event(path: Path) -> None:
    known: set[tuple[str, str]] = set()
    for event, meeting in steps(lines_of(path)):
        now = set(things(meeting))
        for field, key in now - known:
            named = f"'{key}'" in repr(event)  # by the office, or in the session's file
            assert named or key in (str(meeting.number), f"new-{meeting.number}"), (field, event)
        known |= now


@pytest.mark.slow
async def test_a_vote_is_called_after_the_answer_to_who_prepared_it(hub: Hub) -> None:
    hub.prepare()
    hub.start()
    async with hub.screen(CHAIR, "desk") as desk, hub.screen("W1", "hall") as wall:
        await desk.ask(OpenSitting(sitting="B1"))
        told = await desk.ask(PrepareVote(title="Thông qua"))
        await wall.until(lambda parts: parts["vote"].get("id") == str(told["number"]))


async def test_the_sitting_named_may_be_over(hub: Hub) -> None:
    hub.prepare()
    hub.start()
    async with hub.screen(CHAIR, "desk") as desk, hub.screen("W1", "hall") as wall:
        assert "sitting" not in wall.parts["session"]
        await desk.ask(OpenSitting(sitting="B1"))
        await desk.ask(CloseSitting(sitting="B1"))
        await wall.until(lambda parts: parts["session"]["sittings"]["B1"]["stage"] == "closed")
        assert wall.parts["session"]["sitting"] == "B1"
        assert wall.parts["session"]["sittings"]["B1"]["closed"] is False
        await wall.until(lambda parts: parts["attendance"]["sitting"] == "B2")


async def test_whom_a_sitting_in_private_shuts_out_is_told_that_alone(hub: Hub) -> None:
    hub.prepare()
    hub.start()
    async with hub.screen(CHAIR, "desk") as desk, hub.screen("I1", "tablet") as guest:
        await desk.ask(OpenSitting(sitting="B1"))
        await desk.ask(DecidePrivacy(sitting="B1", closed=True, reason="họp kín"))
        await guest.until(lambda parts: parts["session"]["hidden"])
        await guest.until(lambda parts: not any(parts[name] for name in parts.keys() - COMMON))
        assert guest.parts["own"]["person"] == "I1"
        with pytest.raises(Refusal, match="sitting_closed_to_you"):
            await guest.ask(CallSecretary())
        await desk.ask(DecidePrivacy(sitting="B1", closed=False, reason="hết phần kín"))
        await guest.until(lambda parts: bool(parts["agenda"]))
        assert guest.refreshes == 0
