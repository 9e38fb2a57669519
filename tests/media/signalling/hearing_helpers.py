"""What `test_hearing.py` shares with other tests."""

import json
from typing import Any

import pytest

from tests.media.through_hub import HybridScreen, MediaRejected


async def say(screen: HybridScreen, frame: str, **fields: Any) -> None:
    """Say a frame, and wait until the hub has taken it: it answers in order."""
    await screen.send(json.dumps({"say": frame, **fields}))
    with pytest.raises(MediaRejected):
        await screen.says("answer", sdp="")
