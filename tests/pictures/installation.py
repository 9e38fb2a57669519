"""An empty installation: the set-up link, restoring, and the first-run guide."""

from urllib.parse import urlsplit

from hub.auth.service import Door
from tests.nghitruong.cli.running import running
from tests.pictures import eve
from tests.pictures.council import ADMINISTRATOR, CLERK
from tests.support.ports import free_port

tell = eve.tell


async def play(studio):
    await studio.take("first-run", await studio.screens(ADMINISTRATOR, Door.DESK, "/office/setup"))
    await studio.take("rehearsal", await studio.screens(CLERK, Door.DESK, "/office/rehearsal"))
    port = str(free_port())
    data = studio.council.data.with_name("empty")
    options = "--data", data, "--host", "127.0.0.1", "--port", port
    settings = {"NGHITRUONG_TLS": "false", "NGHITRUONG_MEDIA": "off", "NGHITRUONG_PORTAL": "off"}
    with running("serve", *options, NGHITRUONG_LANGUAGE="vi", **settings) as hub:
        line = next(line for line in iter(hub.line, "") if "/set-up/" in line)
        link = f"http://127.0.0.1:{port}{urlsplit(line.split()[-1]).path}"
        screens = await studio.screens("", Door.DESK, link)
        await studio.take("install", screens)
        await screens.go(f"{link}/restore")
        await studio.take("restore", screens)
        hub.stop()
