"""What `test_socket.py` shares with other tests."""

import asyncio
from contextlib import asynccontextmanager
from types import SimpleNamespace

import uvicorn
from uvicorn.server import ServerState

from hub.socket import LiveProtocol
from nghitruong.app.server import OPTIONS
from tests.hub.rude import knock
from tests.support.pace import PATIENCE


class Transport(asyncio.Transport):
    written = b""
    closed = False

    def write(self, data):
        self.written += data

    def close(self):
        self.closed = True

    def is_closing(self):
        return self.closed

    def set_write_buffer_limits(self, high):
        pass

    def pause_reading(self):
        pass

    resume_reading = pause_reading


@asynccontextmanager
async def accepted_protocol():
    accepted = asyncio.Event()

    async def app(scope, receive, send):
        await send({"type": "websocket.accept"})
        accepted.set()
        while (await receive())["type"] != "websocket.disconnect":
            pass

    config = uvicorn.Config(app, **OPTIONS | {"log_level": None})
    protocol = LiveProtocol(config, ServerState(), {})
    protocol.connection_made(Transport())
    protocol.data_received(knock(SimpleNamespace(port=1), {}, "tablet"))
    await asyncio.wait_for(accepted.wait(), PATIENCE)
    protocol.messages = []
    protocol.on_text = protocol.messages.append
    yield protocol
    protocol.connection_lost(None)
    await asyncio.wait_for(asyncio.gather(*protocol.tasks), PATIENCE)
