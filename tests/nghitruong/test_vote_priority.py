"""The office gives way while a vote is open, and only then."""

import asyncio
import gc
import os
import sys

import pytest

from hub.vote_signal import FILE_NAME, MAX_WAIT_SECONDS, should_wait_for_vote
from nghitruong.app.vote_priority import PAGES_AT_ONCE, VotePriority
from tests.support.pace import PATIENCE


def test_full_collections_wait_until_the_last_vote_is_over(tmp_path):
    priority, usual = VotePriority(tmp_path), (gc.get_threshold(), sys.getswitchinterval())
    for session, is_open in ((1, True), (2, True), (2, True), (1, False)):
        priority.set_voting(session, is_open)
    before = gc.get_stats()[2]["collections"]
    kept = [[] for _ in range(1_000_000)]
    full_collections = gc.get_stats()[2]["collections"] - before
    del kept
    priority.set_voting(2, False)
    assert full_collections == 0
    assert (gc.get_threshold(), sys.getswitchinterval()) == usual


def test_other_processes_wait_for_each_vote_but_only_so_long(tmp_path):
    priority = VotePriority(tmp_path)
    priority.set_voting(1, True)
    waits = [should_wait_for_vote(tmp_path)]
    long_ago = (tmp_path / FILE_NAME).stat().st_mtime - MAX_WAIT_SECONDS - 1
    os.utime(tmp_path / FILE_NAME, (long_ago, long_ago))
    for session, is_open in ((1, True), (2, True), (2, False), (1, False)):
        priority.set_voting(session, is_open)
        waits.append(should_wait_for_vote(tmp_path))
    assert waits == [True, False, True, True, False]


@pytest.mark.parametrize(
    ("voting", "path", "at_once"),
    [(True, "/office/tasks", PAGES_AT_ONCE), (False, "/office/tasks", 9), (True, "/tablet", 9)],
)
async def test_office_pages_are_made_in_turns_and_sent_together(voting, path, at_once, tmp_path):
    priority, making, all_sending = VotePriority(tmp_path), [0], asyncio.Barrier(9)

    async def page(scope, receive, send):
        making.append(making[-1] + 1)
        await asyncio.sleep(0)
        making.append(making[-1] - 1)
        await send({})

    scope = {"method": "GET", "path": path}
    priority.set_voting(1, voting)
    async with asyncio.timeout(PATIENCE):
        await asyncio.gather(
            *(priority.serve(page, scope, None, lambda _: all_sending.wait()) for _ in range(9))
        )
    priority.set_voting(1, False)
    assert max(making) == at_once
