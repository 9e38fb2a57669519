"""The office gives way while a vote is open, and only then."""

import asyncio
import gc
import sys

import pytest

from nghitruong.app.vote_priority import PAGES_AT_ONCE, VotePriority


def test_full_collections_wait_until_the_last_vote_is_over():
    priority, usual = VotePriority(), (gc.get_threshold(), sys.getswitchinterval())
    for session, is_open in ((1, True), (2, True), (2, True), (1, False)):
        priority.set_voting(session, is_open)
    before = gc.get_stats()[2]["collections"]
    kept = [[] for _ in range(1_000_000)]
    full_collections = gc.get_stats()[2]["collections"] - before
    del kept
    priority.set_voting(2, False)
    assert full_collections == 0
    assert (gc.get_threshold(), sys.getswitchinterval()) == usual


@pytest.mark.parametrize(
    ("voting", "path", "at_once"),
    [(True, "/office/tasks", PAGES_AT_ONCE), (False, "/office/tasks", 9), (True, "/tablet", 9)],
)
async def test_office_pages_are_made_in_turns_and_sent_together(voting, path, at_once):
    priority, making, all_sending = VotePriority(), [0], asyncio.Barrier(9)

    async def page(scope, receive, send):
        making.append(making[-1] + 1)
        await asyncio.sleep(0)
        making.append(making[-1] - 1)
        await send({})

    scope = {"method": "GET", "path": path}
    priority.set_voting(1, voting)
    async with asyncio.timeout(5):
        await asyncio.gather(
            *(priority.serve(page, scope, None, lambda _: all_sending.wait()) for _ in range(9))
        )
    priority.set_voting(1, False)
    assert max(making) == at_once
