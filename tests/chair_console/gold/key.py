"""The gold key as the desk's TypeScript works it out from the parts that the hub would send."""

import json
import select
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from hub.meeting import views
from hub.meeting.memo import identical
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind
from tests.hub.client.helpers import NODE
from tests.support.pace import PATIENCE

Json = dict[str, Any]


class GoldKey:
    """Sends a part anew only when what it `reads` has changed, as the hub does."""

    def __init__(self, node: subprocess.Popen[str]) -> None:
        self._node = node
        self._read: dict[str, tuple[object, ...]] = {}

    def says(self, meeting: Meeting, room: str, now: int) -> Json:
        look = views.ViewContext(meeting, room, ViewerKind.DESK)
        told: Json = {"now": now, "room": room}
        for name in views.parts_for(ViewerKind.DESK):
            read = (room, *views.reads(name, look))
            if not identical(self._read.get(name, ()), read):
                self._read[name], told[name] = read, views.part_json(name, look) or None
        return self._ask(told)

    def words(self, votes: Json) -> Json:
        """Return what the screens call each result in a part `votes`."""
        self._read.pop("votes")
        outcomes: Json = self._ask({"votes": votes})["outcomes"]
        return outcomes

    def _ask(self, told: Json) -> Json:
        print(json.dumps(told), file=self._node.stdin, flush=True)
        assert self._node.stdout is not None
        assert select.select([self._node.stdout], [], [], PATIENCE)[0]
        act: Json = json.loads(self._node.stdout.readline())
        return act


@contextmanager
def gold_key() -> Iterator[GoldKey]:
    script, pipe = Path(__file__).with_suffix(".ts"), subprocess.PIPE
    with subprocess.Popen([NODE, script], stdin=pipe, stdout=pipe, encoding="utf-8") as node:
        yield GoldKey(node)
