"""Debian's Firefox over WebDriver BiDi, and its WebKitGTK over WebDriver.

Playwright drives only its own patched builds of these. Both take the same real pointer actions.
"""

import asyncio
import itertools
import json
import os
import signal
import socket
import subprocess
from base64 import b64decode
from contextlib import asynccontextmanager, contextmanager, suppress

import httpx
from websockets.asyncio.client import connect

from tests.support.browsing import KEPT, ROOT
from tests.support.machine import require
from tests.support.pace import PATIENCE
from tests.support.ports import free_port
from tests.support.servers import wait_until

FIREFOX_PREFERENCES = {
    "media.peerconnection.ice.obfuscate_host_addresses": False,
    "media.autoplay.default": 0,
    # It looks up no host: tests use addresses only.
    "network.dns.disabled": True,
    "network.proxy.type": 0,
}


class ScriptError(Exception):
    pass


class Engine:
    async def until(self, expression):
        """Return an expression's value once it is true. The page may be replaced meanwhile."""
        async with asyncio.timeout(PATIENCE):
            while not (value := await self.try_to_evaluate(expression)):  # noqa: ASYNC110
                await asyncio.sleep(0.1)
        return value

    async def try_to_evaluate(self, expression):
        with suppress(ScriptError):
            return await self.evaluate(expression)

    async def shows(self, selector, text=""):
        await self.until(f"!!{find(selector, text)}")

    async def click(self, selector, text=""):
        x, y = await self.until(f"""((found) => {{
          found.scrollIntoView({{block: "nearest"}});
          const box = found.getBoundingClientRect();
          const at = [box.x + box.width / 2, box.y + box.height / 2].map(Math.round);
          return found.contains(document.elementFromPoint(...at)) && at;
        }})({find(selector, text)})""")
        press = [{"type": kind, "button": 0} for kind in ("pointerDown", "pointerUp")]
        move = {"type": "pointerMove", "x": x, "y": y}
        await self.perform([{"type": "pointer", "id": "mouse", "actions": [move, *press]}])

    async def submit(self, selector, text):
        """Type into a field, and press Enter."""
        await self.click(selector)
        keys = [
            {"type": it, "value": key} for key in f"{text}\ue006" for it in ("keyDown", "keyUp")
        ]
        await self.perform([{"type": "key", "id": "keyboard", "actions": keys}])

    async def keep_picture(self, name):
        if KEPT:
            (ROOT / "artefacts").mkdir(exist_ok=True)
            file = ROOT / "artefacts" / f"{type(self).__name__.lower()}-{name}.png"
            file.write_bytes(b64decode(await self.screenshot()))


def find(selector, text):
    every = f"[...document.querySelectorAll({json.dumps(selector)})]"
    return f"{every}.find((one) => one.textContent.includes({json.dumps(text)}))"


class Firefox(Engine):
    def __init__(self, connection):
        self.connection = connection
        self.ids = itertools.count()
        self.tab = None

    async def call(self, method, **params):
        await self.connection.send(
            json.dumps({"id": next(self.ids), "method": method, "params": params})
        )
        answer = json.loads(await asyncio.wait_for(self.connection.recv(), PATIENCE))
        if "error" in answer or "exceptionDetails" in answer["result"]:
            raise ScriptError(answer)
        return answer["result"]

    async def goto(self, url):
        await self.call("browsingContext.navigate", context=self.tab, url=url, wait="interactive")

    async def evaluate(self, expression):
        script = f"Promise.resolve({expression}).then((it) => JSON.stringify(it ?? null))"
        found = await self.call(
            "script.evaluate", expression=script, target={"context": self.tab}, awaitPromise=True
        )
        return json.loads(found["result"]["value"])

    async def perform(self, actions):
        await self.call("input.performActions", context=self.tab, actions=actions)

    async def screenshot(self):
        return (await self.call("browsingContext.captureScreenshot", context=self.tab))["data"]


class WebKit(Engine):
    def __init__(self, client):
        self.client = client

    async def call(self, path, **params):
        answer = await self.client.post(path, json=params)
        if answer.is_error:
            raise ScriptError(answer.text)
        return answer.json()["value"]

    async def goto(self, url):
        await self.call("url", url=url)

    async def evaluate(self, expression):
        return await self.call("execute/sync", script=f"return {expression}", args=[])

    async def perform(self, actions):
        await self.call("actions", actions=actions)

    async def screenshot(self):
        return (await self.client.get("screenshot")).json()["value"]


@contextmanager
def listening(command, port, home):
    def answers():
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    environment = os.environ | {"HOME": str(home), "TMPDIR": str(home)}
    with subprocess.Popen(command, env=environment, start_new_session=True) as process:
        try:
            wait_until(answers, PATIENCE)
            yield
        finally:
            os.killpg(process.pid, signal.SIGKILL)


@asynccontextmanager
async def firefox(home):
    require("firefox-esr")
    lines = (
        f'user_pref("{name}", {json.dumps(it)});\n' for name, it in FIREFOX_PREFERENCES.items()
    )
    (home / "user.js").write_text("".join(lines))
    port = free_port()
    command = ["firefox-esr", "--headless", "--profile", home, f"--remote-debugging-port={port}"]
    with listening(command, port, home):
        async with connect(
            f"ws://127.0.0.1:{port}/session", proxy=None, max_size=None
        ) as connection:
            browser = Firefox(connection)
            await browser.call("session.new", capabilities={})
            browser.tab = (await browser.call("browsingContext.create", type="tab"))["context"]
            yield browser


@asynccontextmanager
async def webkit(home):
    require("WebKitWebDriver", "xvfb-run")
    port = free_port()
    with listening(["xvfb-run", "-a", "WebKitWebDriver", f"--port={port}"], port, home):
        url = f"http://127.0.0.1:{port}"
        async with httpx.AsyncClient(base_url=url, timeout=PATIENCE, trust_env=False) as client:
            browser = WebKit(client)
            session = await browser.call("session", capabilities={})
            client.base_url = f"{url}/session/{session['sessionId']}/"
            yield browser
