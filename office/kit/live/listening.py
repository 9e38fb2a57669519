"""The socket at which a page hears that something has changed. It says nothing else."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING

from starlette.status import WS_1013_TRY_AGAIN_LATER
from starlette.websockets import WebSocket, WebSocketDisconnect

from office.kit.live.watching import Listener, Watcher
from office.kit.slice import Page

if TYPE_CHECKING:
    from hub.web.pages import Allowed

LIFE_SECONDS = 600  # then the page comes through the guard again


def changes_page(path: str, allowed: Allowed, tables: str | tuple[str, ...]) -> Page:
    """Return the socket for changes to the logged tables whose names begin with `tables`."""
    return Page(path, allowed, socket=partial(_listen, tables))


async def _listen(tables: str | tuple[str, ...], socket: WebSocket) -> None:
    state, person = socket.app.state, socket.state.here.session.person
    if not hasattr(state, "watcher"):
        state.watcher = Watcher(state.site)
    watcher: Watcher = state.watcher
    await socket.accept()
    if not watcher.has_room(person):
        await socket.close(WS_1013_TRY_AGAIN_LATER)
        return
    since = socket.query_params.get("since", "")[:20]
    listener = Listener(socket, person, tables, int(since) if since.isdecimal() else 0)
    watcher.add(listener)
    try:
        watcher.start()
        with suppress(TimeoutError):  # a page sends nothing: whatever comes is the end
            await asyncio.wait_for(socket.receive(), LIFE_SECONDS)
    finally:
        watcher.remove(listener)
    with suppress(WebSocketDisconnect, RuntimeError):
        await socket.close()
