"""An edge's endpoint: anybody to what the public sees, paired displays to the hall, nobody else.

Every socket that is turned away is told why by its closing code and, in one word, its reason.
"""

import logging
import secrets
from typing import NamedTuple

from starlette.websockets import WebSocket

from hub.auth.keys import token_digest
from hub.conversation import TRY_LATER, Conversation, serve_socket
from hub.feed import FeedStream
from hub.meeting.base import HALL
from hub.meeting.viewers import ViewerKind
from hub.screens import Screen
from hub.socket import EXTENSION, LiveProtocol
from hub.web.users import prefixed_cookie_name
from nghitruong.app.endpoint import NOT_ALLOWED, NOT_SIGNED_IN, reject_socket
from nghitruong.edge.application import EdgeApplication, Viewer
from nghitruong.edge.mirror import Mirror

log = logging.getLogger(__name__)

WALL = "wall"


class SocketRejected(Exception):
    """This socket is not served; why, in one word."""

    def __init__(self, code: int, reason: str) -> None:
        super().__init__(reason)
        self.code = code
        self.reason = reason


class Admission(NamedTuple):
    """Who was let in, and to what."""

    viewer: Viewer
    mirror: Mirror
    kind: str


class EdgeEndpoint:
    """The endpoint `/live` of an edge."""

    def __init__(self, edge: EdgeApplication, build: str) -> None:
        self._edge = edge
        self._build = build

    async def serve(self, websocket: WebSocket) -> None:
        """Serve one socket until it closes."""
        try:
            let = await self._let_in(websocket)
        except SocketRejected as error:
            self._edge.metrics.refused[error.reason] += 1
            log.info("a screen was turned away", extra={"reason": error.reason})
            await reject_socket(websocket, error.code, error.reason)
            return
        await websocket.accept()
        await self._talk(websocket, let)

    async def _talk(self, websocket: WebSocket, let: Admission) -> None:
        edge, place = self._edge, let.mirror.place
        line: LiveProtocol = websocket.scope["extensions"][EXTENSION]
        key, now = secrets.token_hex(6), edge.clock.now()
        screen = Screen(key, let.viewer.person, let.kind, place.eyes, place.room, line, now)
        talk = Conversation(screen, let.viewer, edge, let.mirror)
        if let.viewer.wall:
            edge.at_walls[let.viewer] = talk.on_sign_in_changed
        try:
            await serve_socket(websocket, talk, self._build)
        finally:
            edge.at_walls.pop(let.viewer, None)

    async def _let_in(self, websocket: WebSocket) -> Admission:
        """Return who comes in to what; what is not named here is refused."""
        asked, edge = websocket.query_params, self._edge
        match asked.get("screen"):
            case "public":
                viewer, eyes = Viewer(), ViewerKind.PUBLIC
            case "hall":
                viewer, eyes = await self._display(websocket), ViewerKind.HALL
            case _:
                raise SocketRejected(NOT_ALLOWED, "read_only")
        session = asked.get("session") or str(edge.number)
        if edge.age() == float("inf"):
            raise SocketRejected(TRY_LATER, "record_unreachable")
        if session != str(edge.number):
            raise SocketRejected(NOT_ALLOWED, "not_allowed")
        return Admission(
            viewer, self._mirror(FeedStream(edge.number, eyes, asked.get("room", HALL))), eyes
        )

    async def _display(self, websocket: WebSocket) -> Viewer:
        """Return the display whose session comes with this socket."""
        if not self._edge.fresh:
            raise SocketRejected(TRY_LATER, "record_unreachable")  # whether it ended is not known
        name = prefixed_cookie_name(WALL, secure=self._edge.settings.secure)
        token = websocket.cookies.get(name, "")
        digest = token_digest(token).hex()
        person = await self._edge.display(digest) if token else None
        if person is None:
            raise SocketRejected(NOT_SIGNED_IN, "not_signed_in")
        return Viewer(person, digest)

    def _mirror(self, place: FeedStream) -> Mirror:
        mirror = self._edge.mirror(place)
        if mirror is None:
            raise SocketRejected(NOT_ALLOWED, "not_allowed")
        if not mirror.known:
            raise SocketRejected(TRY_LATER, "record_unreachable")
        if len(self._edge.screens()) >= self._edge.settings.edge_screens:
            raise SocketRejected(TRY_LATER, "full")
        return mirror
