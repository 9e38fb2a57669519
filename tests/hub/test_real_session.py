"""The real session, with all its items and votes, held by scripted clients over sockets."""

import asyncio
import json
from collections import Counter
from collections.abc import Iterator
from itertools import batched
from pathlib import Path

import msgspec
import pytest

from hub.record.shapes import Export
from tests.hub.forked import ForkedHub
from tests.hub.real_session import SECONDS, People
from tests.hub.real_session_helpers import (
    ABSENT,
    BY_CLOCK,
    Course,
)
from tests.hub.served import Hub, a_hub
from tests.nghitruong.cli.typed import asked, done, typed
from tests.office.sessions.session.reading.office_files import real

pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(600)]


@pytest.fixture
def hub(tmp_path: Path) -> Iterator[Hub]:
    """A hub that serves the real session as the command line has imported it."""
    file = tmp_path / "session.json"
    file.write_bytes(real("session.json"))
    with a_hub(tmp_path / "data", ForkedHub) as made:
        answer = typed("import", "--data", made.data, file)
        assert (answer.returncode, answer.stdout) == (0, "1\n")
        yield made.start()


@pytest.mark.long
async def test_the_whole_real_session(hub: Hub, tmp_path: Path) -> None:
    async with People(hub) as people:
        course = Course(people)
        await course.run()
        await every_screen_shows_what_a_fresh_one_does(people)
        digests = [vote["result"]["digest"] for vote in people.seen.values()]
        kept = tmp_path / "digests.txt"
        kept.write_text("\n".join(digests), encoding="utf-8")
        proven = asked("verify", "--data", hub.data, "--json", "--witness", kept)
        [session] = json.loads(done(proven))["sessions"]
        export = msgspec.json.decode(done(asked("export", "--data", hub.data)), type=Export)
        assert session["declared"] == len(people.seen) == 22
        assert session["head"] == export.head.digest
        told_as_seen(export, course)
    assert hub.stop() == 0


async def every_screen_shows_what_a_fresh_one_does(people: People) -> None:
    """Wait until each screen, from all it was told piece by piece, has what a snapshot has."""

    async def compare(who: str, kind: str) -> None:
        screen = people.screens[who, kind]
        async with people.hub.screen_with(people.cookies[who, kind], kind) as fresh:
            await fresh.until(lambda parts: "session" in parts, SECONDS)
            now = {name: part for name, part in fresh.parts.items() if name != "presence"}
            await screen.until(lambda parts: parts | now == parts, SECONDS)
            assert screen.parts.keys() - {"presence"} == now.keys()
        assert screen.refreshes == 0

    keys = list(people.screens)
    for batch in batched(keys, 10, strict=False):
        await asyncio.gather(*(compare(*key) for key in batch))


def told_as_seen(export: Export, course: Course) -> None:
    """Compare the export with what people did and the hall saw."""
    assert [item.stage.value for item in export.agenda] == ["finished"] * 57
    assert export.session.stage.value == "closed"
    assert [sitting.stage.value for sitting in export.sittings] == ["closed"] * 5
    roll = export.sittings[-1].attendance
    assert Counter(one.kind.value for one in roll) == {"present": 76, "absent_excused": ABSENT}
    votes = {vote.id: vote for vote in export.votes}
    for vote, seen in course.people.seen.items():
        told = votes[vote]
        assert told.title == seen["title"]
        assert told.tally is not None
        assert told.result is not None
        counts = msgspec.to_builtins(told.tally)
        assert counts == {"invalid": 0} | seen["tally"]
        assert msgspec.to_builtins(told.result) == seen["result"]
    for vote, ballots in course.pressed.items():
        assert {one.person: one.choice for one in votes[vote].choices or ()} == ballots
    assert {votes[vote].item for vote in course.pressed} == {f"i{n}" for n in range(37, 57)}
    assert [vote.closed_by for vote in export.votes].count("clock") == len(BY_CLOCK)
    assert votes[course.annulled].reason == "Nhầm dự thảo"
    assert votes[votes[course.annulled].repeated_by or ""].stage.value == "declared"
    stages = Counter(request.stage.value for request in export.requests)
    discussions = 2 + 3
    assert stages["spoken"] == len(export.speeches) == 2 * discussions
    assert (stages["rejected"], stages["written"]) == (discussions, discussions)
