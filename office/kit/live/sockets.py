"""The WebSocket that notifies a page of changes. It carries no data."""

import asyncio
from contextlib import suppress
from functools import partial

from starlette.status import WS_1013_TRY_AGAIN_LATER
from starlette.websockets import WebSocket, WebSocketDisconnect

from hub.web.access import Allowed
from hub.web.users import anonymous_user, user_of_session
from office.kit.live.watcher import Listener, StateReader, Watcher
from office.kit.slice import Page

LIFE_SECONDS = 600  # then the page reconnects


def changes_page(
    path: str,
    allowed: Allowed,
    tables: str | tuple[str, ...],
    *,
    read_state: StateReader | None = None,
    scale: int = 1,
) -> Page:
    """Return a WebSocket route that reports changes to tables whose names begin with `tables`.

    It also reports when `read_state` returns something new. `scale` multiplies how many pages may
    listen, and how many are told at a time. Sockets of one `scale` share a `Watcher`.
    """
    return Page(path, allowed, socket=partial(_listen, tables, read_state, scale))


async def _listen(
    tables: str | tuple[str, ...], read_state: StateReader | None, scale: int, socket: WebSocket
) -> None:
    """Register a socket with its watcher until the page goes away or `LIFE_SECONDS` have passed."""
    state = socket.app.state
    person = socket.state.user.session.person
    if not hasattr(state, "watchers"):
        state.watchers = {}
    watcher: Watcher = state.watchers.setdefault(scale, Watcher(state.site, scale))
    await socket.accept()
    if not watcher.has_capacity(person):
        await socket.close(WS_1013_TRY_AGAIN_LATER)
        return
    since = socket.query_params.get("since", "")[:20]
    rendered_at = int(since) if since.isdecimal() else 0
    listener = Listener(
        socket, person, tables, rendered_at, read_state, partial(_is_allowed, socket)
    )
    watcher.add(listener)
    try:
        watcher.start()
        with suppress(TimeoutError):  # pages send nothing, so any message ends the connection
            await asyncio.wait_for(socket.receive(), LIFE_SECONDS)
    finally:
        watcher.remove(listener)
    with suppress(WebSocketDisconnect, RuntimeError):
        await socket.close()


def _is_allowed(socket: WebSocket) -> bool:
    """Say whether a socket's user is still signed in, and may still open it."""
    site, session = socket.app.state.site, socket.state.user.session
    user = user_of_session(site, anonymous_user(site, socket), session.person, session.id)
    rule = site.pages.rule_for(socket.state.user.path)
    return bool(user and rule and user.may(rule.allowed, rule.session_in(user.path)))
