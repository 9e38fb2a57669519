"""The live WebSocket endpoint: authenticate a screen, then choose its session and view."""

import asyncio
import logging
import secrets
from typing import TYPE_CHECKING

from sqlalchemy.exc import SQLAlchemyError
from starlette.websockets import WebSocket

from hub.app.socket_users import GuestUser, SocketUser
from hub.auth.networks import may_administer
from hub.conversation import TRY_LATER, Conversation, serve_socket
from hub.errors import UserError
from hub.meeting.base import HALL
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import roles_in_force
from hub.meeting.viewer_roles import viewer_for
from hub.meeting.viewers import ViewerKind
from hub.screens import Screen
from hub.socket import EXTENSION, LiveProtocol
from hub.web import page_owner
from hub.web.access import session_number
from hub.web.guest_links import guest_id, link_version
from hub.web.users import anonymous_user, screen_token
from nghitruong.app.session_cache import TooManyOpen

if TYPE_CHECKING:
    from nghitruong.app.application import Application
    from nghitruong.app.live import LiveMeeting

log = logging.getLogger(__name__)

NOT_SIGNED_IN = 4401
NOT_ALLOWED = 4403
NO_SESSION = "no_session"
SESSION_DELETED = "session_deleted"
SUSPENDED = "delegate_suspended"
REASONS = {
    NOT_SIGNED_IN: "not_signed_in",
    NOT_ALLOWED: "not_allowed",
    TRY_LATER: "record_unreachable",
}
FIND_SECONDS = 5.0


class LiveEndpoint:
    """Serves `/live`. A rejected screen gets the reason as a close code."""

    def __init__(self, app: Application, build: str) -> None:
        self._app = app
        self._build = build

    async def serve(self, websocket: WebSocket) -> None:
        """Serve one socket until it closes."""
        if websocket.query_params.get("screen") == "guest":
            await self._serve_guest(websocket)
            return
        try:
            visitor = await self._visitor(websocket)
            meeting = await self._meeting(websocket, visitor) if visitor else None
        except SQLAlchemyError, OSError, TooManyOpen:
            self._count_rejection(TRY_LATER)
            # The sign-in cannot be checked.
            await reject_socket(websocket, TRY_LATER, REASONS[TRY_LATER])
            return
        if visitor is None or meeting is None:
            self._count_rejection(NOT_SIGNED_IN)
            missing = SESSION_DELETED if self._is_deleted(websocket) else NO_SESSION
            reason = missing if visitor else REASONS[NOT_SIGNED_IN]
            await reject_socket(websocket, NOT_SIGNED_IN, reason)
            return
        await websocket.accept()
        schedule = self._app.opened.schedule()
        visitor.lapsed = schedule.lapsed(visitor.person, meeting.processor.number, visitor.standing)
        screen = self._screen(websocket, meeting, visitor)  # no await from here to the snapshot
        if screen is None:
            self._count_rejection(NOT_ALLOWED)
            person = meeting.processor.meeting.people.get(visitor.person)
            reason = SUSPENDED if person and person.suspended else REASONS[NOT_ALLOWED]
            await websocket.close(NOT_ALLOWED, reason)
            return
        conversation = Conversation(screen, visitor, meeting.processor, meeting.fanout)
        # Register the screen and handle its frames until the socket closes.
        self._app.visitors.register(visitor, conversation.on_sign_in_changed)
        self._app.rights.add(screen, visitor, meeting)
        conversation.following = meeting.following.handle_frame
        if meeting.hybrid is not None:
            meeting.hybrid.join(conversation)
        if _shown_session(websocket):
            self._app.switching.screens[conversation.screen] = visitor, meeting.processor.number
        try:
            await serve_socket(websocket, conversation, self._build)
        finally:
            self._app.switching.screens.pop(conversation.screen, None)
            if meeting.hybrid is not None:
                meeting.hybrid.leave(conversation)
            meeting.following.leave(conversation.screen)
            self._app.rights.remove(screen)
            self._app.visitors.unregister(visitor)
            self._app.watch.on_disconnect(meeting.processor.number, conversation.screen)

    async def _serve_guest(self, websocket: WebSocket) -> None:
        """Serve an admitted guest of a call. Everybody else gets the same refusal."""
        site = websocket.app.state.site
        number = session_number(websocket.query_params.get("session", ""))
        genuine = link_version(site, number, websocket.query_params.get("link", "")) is not None
        try:
            meeting = await self._app.add(number) if genuine else None
        except SQLAlchemyError, OSError, UserError:
            self._count_rejection(TRY_LATER)
            await reject_socket(websocket, TRY_LATER, REASONS[TRY_LATER])
            return
        guest = GuestUser(guest_id(site, number, anonymous_user(site, websocket).device))
        await websocket.accept()
        screen = self._screen(websocket, meeting, guest) if meeting else None
        if meeting is None or screen is None:
            self._count_rejection(NOT_ALLOWED)
            await websocket.close(NOT_ALLOWED, REASONS[NOT_ALLOWED])
            return
        conversation = Conversation(screen, guest, meeting.processor, meeting.fanout)
        if meeting.hybrid is not None:
            meeting.hybrid.join(conversation)
        try:
            await serve_socket(websocket, conversation, self._build)
        finally:
            if meeting.hybrid is not None:
                meeting.hybrid.leave(conversation)

    def _count_rejection(self, code: int) -> None:
        self._app.figures.refused[REASONS[code]] += 1
        log.info("a screen was turned away", extra={"reason": REASONS[code]})

    async def _meeting(self, websocket: WebSocket, visitor: SocketUser) -> LiveMeeting | None:
        """Return the screen's session, loading it if necessary."""
        requested = websocket.query_params.get("session", "")
        number: int | None = session_number(requested)
        if not requested.isdecimal():
            kind = websocket.query_params.get("screen", "")
            number = self._app.switching.session_for(visitor, kind, _shown_session(websocket))
        if not number or self._is_deleted(websocket):
            return None
        try:
            return await self._app.add(number)
        except TooManyOpen:
            raise
        except UserError:
            return None

    def _is_deleted(self, websocket: WebSocket) -> bool:
        number = session_number(websocket.query_params.get("session", "")) or _shown_session(
            websocket
        )
        return number in self._app.opened.schedule().deleted

    async def _visitor(self, websocket: WebSocket) -> SocketUser | None:
        """Return who is signed in, unless the screen's page was drawn for somebody else."""
        site = websocket.app.state.site
        token = screen_token(websocket, site)
        if not token:
            return None
        async with asyncio.timeout(FIND_SECONDS):
            visitor = await self._app.visitors.admit(token)
        if visitor is None:
            return None
        visitor.address = websocket.client.host if websocket.client else ""
        if not may_administer(site.auth.settings, visitor.address):
            visitor.through -= {Role.ADMINISTRATOR}
        tag = websocket.query_params.get(page_owner.PARAMETER, "")
        return visitor if page_owner.is_owner(site, visitor.person, tag) else None

    def _screen(
        self, websocket: WebSocket, live: LiveMeeting, visitor: SocketUser | GuestUser
    ) -> Screen | None:
        meeting = live.processor.meeting
        room = websocket.query_params.get("room", HALL)
        if room not in meeting.rooms and _shown_session(websocket) not in (
            0,
            live.processor.number,
        ):
            room = HALL  # its room belonged to the session that it is leaving
        if room not in meeting.rooms:
            return None
        kind = websocket.query_params.get("screen", "")

        def eyes_now(meeting: Meeting) -> ViewerKind | None:
            roles = roles_in_force(meeting, visitor.command_context(0), room)
            return viewer_for(kind, roles, meeting, visitor.person)

        viewer = eyes_now(meeting)
        if viewer is None:
            return None
        line: LiveProtocol = websocket.scope["extensions"][EXTENSION]
        now = live.processor.clock.now()
        key = secrets.token_hex(6)
        screen = Screen(key, visitor.person, kind, viewer, room, line, now)
        screen.current_viewer = eyes_now
        person = meeting.people.get(visitor.person)
        screen.name = person.name if person else visitor.display_name
        screen.address = websocket.client.host if websocket.client else ""
        screen.at_hub = screen.address == (websocket.scope.get("server") or [""])[0]
        return screen


def _shown_session(websocket: WebSocket) -> int:
    """Return the session on a screen that follows the schedule, or 0 if it does not follow."""
    query = websocket.query_params
    return 0 if "session" in query else session_number(query.get("shown", ""))


async def reject_socket(websocket: WebSocket, code: int, reason: str = "") -> None:
    """Accept, then close: browsers tell a page why a socket closed, not why one was refused."""
    await websocket.accept()
    await websocket.close(code, reason)
