"""A page that listens at one real hub hears of a change that was made at another."""

from contextlib import ExitStack, closing

import pytest
from websockets.sync.client import connect

from hub.auth.service import Door
from tests.hub.forked import ForkedHub
from tests.hub.served import a_hub
from tests.office.secretariat import Visitor
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.long, pytest.mark.timeout(180)]
DAYS = "/office/tasks/reminders"


def test_a_change_at_one_hub_is_heard_at_the_other(tmp_path, postgres, redis, bundled):
    shared = {"DATABASE_URL": postgres.new_database("live"), "REDIS_URL": redis.address}
    shared |= {"NGHITRUONG_DOORS_KEY": "ab" * 32}
    with ExitStack() as stack:
        first, second = (
            stack.enter_context(a_hub(tmp_path / n, ForkedHub, **shared)) for n in "ab"
        )
        first.prepare()
        clerk, there = Visitor(first.start().url), second.start().url.replace("http", "ws")
        cookies = first.cookies("C1", Door.DESK)
        stack.enter_context(closing(clerk.browser)).cookies.update(cookies)
        headers = {"cookie": "; ".join(map("=".join, cookies.items()))}
        socket = stack.enter_context(
            connect(f"{there}/office/tasks/changes?since={10**18}", additional_headers=headers)
        )
        with pytest.raises(TimeoutError):
            socket.recv(1)
        clerk.open(DAYS)
        clerk.fill_in(DAYS, before="5")
        assert socket.recv(PATIENCE) == "changed"
