"""What a hub has settled before it accepts its first screen."""

import asyncio

from bench.ballots import council, opening
from bench.long_sitting import vote_of
from hub.meeting.votes.vote_start import OpenVote
from nghitruong.app import application
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import a_hub
from tests.support.pace import PATIENCE


def test_a_vote_that_was_left_open_is_already_interrupted(tmp_path, monkeypatch):
    async def meeting_when_ready(app):
        async with asyncio.timeout(PATIENCE), asyncio.TaskGroup() as tasks:
            running = tasks.create_task(app.run(ready := asyncio.Event()))
            await ready.wait()
            running.cancel()
            return app.meetings[1].processor.meeting

    monkeypatch.setattr(application, "START_SECONDS", PATIENCE)
    with a_hub(tmp_path) as hub:
        hub.prepare(council(20), *opening(20), (CHAIR, lambda it: OpenVote(vote=vote_of(it))))
        app = application.Application(hub.doors.settings)
        try:
            app.load()
            meeting = asyncio.run(meeting_when_ready(app))
        finally:
            app.close()
    assert meeting.votes[vote_of(meeting)].interrupted_at is not None
