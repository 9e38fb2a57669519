"""The hub ends an instant meeting that nobody is in."""

import asyncio
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock, PropertyMock

import pytest

from hub.meeting.base import HUB_ACTOR
from nghitruong.app import live
from tests.hub.meeting.media.call_helpers import call
from tests.support.pace import PATIENCE


async def test_it_ends_only_after_the_last_device_has_gone(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(live, "BEAT_SECONDS", 0)
    monkeypatch.setattr(live, "DESERTED_SECONDS", -1)
    world = call()
    hybrid = Mock()
    in_use = PropertyMock(side_effect=[True, True, False])
    type(hybrid).in_use = in_use
    submit = AsyncMock(side_effect=lambda _, command: world.ask(HUB_ACTOR, command))
    served = SimpleNamespace(processor=world, hybrid=hybrid, _submit=submit)
    await asyncio.wait_for(live.LiveMeeting._end_when_deserted(served), PATIENCE)
    assert (in_use.call_count, world.meeting.session.stage) == (3, "closed")
