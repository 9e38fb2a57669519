"""Sends a large response body in pieces, so that a slow client gets all of it.

uvicorn counts a response as complete once it is buffered, and closes the connection five seconds
later. TLS then drops what it cannot send in another 30. Between pieces, uvicorn waits.
"""

from starlette.types import ASGIApp, Message, Receive, Scope, Send

PIECE_BYTES = 64 * 1024


class PacedBodies:
    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        async def send_in_pieces(message: Message) -> None:
            body = message.get("body", b"")
            start = 0
            while len(body) - start > PIECE_BYTES:
                await send(
                    {**message, "body": body[start : start + PIECE_BYTES], "more_body": True}
                )
                start += PIECE_BYTES
            await send({**message, "body": body[start:]} if start else message)

        await self._app(scope, receive, send_in_pieces if scope["type"] == "http" else send)
