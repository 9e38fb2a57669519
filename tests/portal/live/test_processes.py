"""From a real hub to a reader behind the shipped nginx configuration, until the hub is killed."""

import asyncio
import os
import re
import ssl
import subprocess
from contextlib import ExitStack
from pathlib import Path

import httpx
import pytest
from playwright.sync_api import expect

from hub.meeting.speaking.floor import GiveFloorTo
from nghitruong.app.saved_bulletin import read_saved_bulletin
from office.kit.changes import change
from office.kit.database.engine import open_office
from tests.hub.auth.hall import THE_HUB
from tests.hub.captions_helpers import SPEAKING
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR
from tests.nghitruong.cli.running import gone
from tests.portal.helpers import LONG_ALONE, is_free, portal_of, served
from tests.portal.live.in_browser_helpers import says
from tests.portal.live.published import publish
from tests.portal.live.streams_helpers import following
from tests.support.machine import needs
from tests.support.pace import PATIENCE, PATIENCE_MS
from tests.support.ports import free_port
from tests.support.servers import wait_until

pytestmark = [pytest.mark.usefixtures("bundled"), pytest.mark.long, pytest.mark.timeout(180)]
SHIPPED = Path(__file__).parents[3] / "deploy/nginx/nghitruong-portal.conf"


def running(stack: ExitStack, process, port: int):
    stack.callback(process.wait, PATIENCE)
    stack.callback(lambda: process.poll() is None and process.terminate())
    wait_until(lambda: not is_free(port), PATIENCE)
    return process


def through_nginx(stack: ExitStack, folder: Path, portal: int) -> httpx.Client:
    port, pair = free_port(), folder / "phananh"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=portal",
         "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", f"{pair}.key", "-out", f"{pair}.pem"],
        check=True, capture_output=True, timeout=PATIENCE,
    )  # fmt: skip
    site = re.sub(r"listen \[.*", "", SHIPPED.read_text("utf-8")).replace(":8300", f":{portal}")
    site = site.replace(" 443", f" 127.0.0.1:{port}").replace("/etc/ssl", str(folder))
    kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    own = "access_log off;" + "".join(f"{it}_temp_path {it};" for it in kinds)
    (folder / "nginx.conf").write_text(f"daemon off; pid pid; events {{}} http {{{own}\n{site}}}")
    command = ["nginx", "-e", "stderr", "-p", str(folder), "-c", "nginx.conf"]
    running(stack, subprocess.Popen(command), port)
    trust = ssl.create_default_context(cafile=f"{pair}.pem")
    client = httpx.Client(base_url=f"https://127.0.0.1:{port}", verify=trust, timeout=PATIENCE)
    return stack.enter_context(client)


async def call(hub, person: str) -> None:
    async with hub.screen(CHAIR, "desk") as desk:
        await desk.ask(GiveFloorTo(person=person))


def prepared(hub):
    hub.prepare(None, *SPEAKING)
    office = open_office(hub.data, hub.doors.settings.database_url)
    with change(office, THE_HUB, hub.clock.now()) as tx:
        publish(tx)
    office.dispose()
    return hub


@needs("nginx")
@pytest.mark.parametrize("way", ["socket", "redis"])
async def test_the_speaker_arrives_and_stays_readable_without_the_hub(tmp_path, request, way):
    port, more = free_port(), {}
    if way == "redis":
        more = {"DATABASE_URL": request.getfixturevalue("postgres").new_database(f"live_{port}")}
        more["REDIS_URL"] = request.getfixturevalue("redis").address
    with served(tmp_path, port, "apart", **more) as hub, ExitStack() as stack:
        await asyncio.to_thread(lambda: prepared(hub).start())
        asked = ["portal", "--data", str(hub.data), "--host", "127.0.0.1"]
        portal = running(stack, ForkedHub(asked, os.environ | hub.environment), port)
        reader = through_nginx(stack, tmp_path, port)
        events = map(str, stack.enter_context(following(reader)))
        assert any("Văn A5" in it for it in events)
        await call(hub, "A6")
        assert any("Văn A6" in it for it in events)
        wait_until(lambda: "Văn A6" in str(read_saved_bulletin(hub.data)), PATIENCE)
        hub.kill()
        assert any("No word from the hall since" in it for it in events)
        assert "Văn A6" in reader.get("/live").text
        portal.terminate()
        list(events)  # a stream that is cut off raises
        assert portal.wait(PATIENCE) == 0
        running(stack, ForkedHub(asked, os.environ | hub.environment), port)
        again = reader.get("/live").text
        assert "No word from the hall since" in again
        assert "Văn A6" in again


def test_a_browser_reads_on_while_the_hub_is_killed_and_comes_back(tmp_path, chromium):
    port = free_port()
    with served(tmp_path, port, **LONG_ALONE) as hub, chromium.new_page() as page:
        first = portal_of(prepared(hub).start())
        page.goto(f"http://127.0.0.1:{port}/live", timeout=PATIENCE_MS)
        says(page, "Văn A5")
        hub.kill()
        says(page, "No word from the hall since")
        page.reload()
        says(page, "No word from the hall since")
        says(page, "Văn A5")
        assert portal_of(hub.start()) != first
        expect(page.locator("main")).not_to_contain_text("No word from", timeout=PATIENCE_MS)
        assert gone({first})
