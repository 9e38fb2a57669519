"""Open pages get what has changed, and no reader holds up another."""

import asyncio
from time import monotonic

import pytest
from starlette.responses import JSONResponse

from hub.errors import UserError
from portal.kit.bulletins import BulletinStore
from portal.kit.streams import Streams
from tests.portal.live.streams_helpers import following
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until


@pytest.mark.both_databases
def test_the_whole_comes_first_then_changes_and_a_full_house_polls(chamber):
    def has_room() -> bool:
        with following(chamber.guest) as events:
            return events is not None

    chamber.publish()
    with following(chamber.guest) as first, following(chamber.guest) as second:
        assert "Văn A5" in next(first)["live-floor"] == next(second)["live-floor"]
        chamber.do(said="một\n\ndata: hai")
        assert set(next(filter(None, first))) == {"live-captions", "live-note"}
        assert not has_room()
        assert chamber.shows("data: hai", paths=["/live/page.json"])
    wait_until(has_room, PATIENCE)


@pytest.mark.slow
async def test_a_reader_who_stalls_skips_to_the_whole_and_a_failed_drawing_ends_all():
    heard, regions = BulletinStore(monotonic), {"a": "0", "b": "0"}
    quick, slow = asyncio.Queue(), asyncio.Queue(1)

    async def draw():
        if not regions:
            raise UserError("kit.busy")
        return JSONResponse(regions)

    with Streams(heard, 1, {}).subscribe("page", draw, "") as channel:
        readers = asyncio.gather(channel.follow(quick.put), channel.follow(slow.put))
        assert (await quick.get())["body"] is (await slow.get())["body"]
        for count in "12345":
            regions["a"], heard.changes = count, int(count)
            await quick.get()
        assert [await slow.get() for _ in range(3)][-1]["body"] == b'data: {"a":"5","b":"0"}\n\n'
        regions.clear()
        await asyncio.wait_for(readers, PATIENCE)
