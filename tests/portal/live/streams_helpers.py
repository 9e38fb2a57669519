"""What `test_streams.py` shares with other tests."""

import json
from contextlib import contextmanager

from tests.support.pace import PATIENCE


@contextmanager
def following(client, url: str = "/live/page.json"):
    """Give the events, or None if there is no room."""
    with client.stream(
        "GET", url, headers={"accept": "text/event-stream"}, timeout=PATIENCE
    ) as answer:
        events = (json.loads(it.removeprefix("data:")) for it in answer.iter_lines() if it)
        yield None if answer.status_code == 503 else events
