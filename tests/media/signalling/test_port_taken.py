"""Another program has the port of sound and picture: the sitting goes on, desks are told why."""

import asyncio
import os
import signal
import socket
from pathlib import Path

import httpx
import pytest

from hub.addresses import lan_addresses
from hub.auth.service import Door
from media.transport.udp import is_taken
from tests.hub.meeting.media.gates_helpers import without_operator
from tests.hub.meeting.sentences import ADMIN, CHAIR
from tests.media.through_hub import a_hall, media_process, reached
from tests.support.failures import expects_error
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(90)]


@expects_error("another program uses UDP port")
async def test_it_is_told_and_begins_once_the_port_is_free(tmp_path: Path) -> None:
    async with a_hall(tmp_path) as hall:
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as other:
            other.bind(("127.0.0.1", hall.port))
            await hall.opens(without_operator())
            desk = await hall.screen(CHAIR, "desk")
            await desk.until(
                lambda parts: parts.get("link", {}).get("port_taken") == hall.port, PATIENCE
            )
            with pytest.raises(ValueError, match="not enough values"):
                media_process(tmp_path)  # none is started that could only end again
            technician = hall.hub.cookies(ADMIN, Door.DESK)
            async with httpx.AsyncClient(cookies=technician, timeout=PATIENCE) as browser:
                watched = await browser.get(f"{hall.hub.url}/watch/now")
            assert watched.json()["media_port_taken"] == hall.port
        await reached(desk)
        assert "port_taken" not in desk.parts["link"]


async def test_it_keeps_to_the_typed_host_and_is_known_again_after_a_kill(
    tmp_path: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    async with a_hall(tmp_path) as hall:
        del hall.hub.environment["NGHITRUONG_MEDIA_HOSTS"]
        await hall.opens(without_operator())
        await reached(await hall.screen(CHAIR, "desk"))
        assert is_taken(["127.0.0.1"], hall.port)
        assert not is_taken(lan_addresses(), hall.port)
        survivor = media_process(tmp_path)
        hall.hub.kill()
        try:
            await asyncio.to_thread(hall.hub.start)
            await reached(await hall.screen(CHAIR, "desk"))
            assert media_process(tmp_path) == survivor
            assert "UDP" not in capfd.readouterr().err
        finally:
            os.kill(survivor, signal.SIGTERM)
