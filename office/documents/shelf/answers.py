"""Answers for scripts: JSON, and a status instead of a page where something is refused."""

from __future__ import annotations

from functools import wraps
from hashlib import sha256
from typing import TYPE_CHECKING

import msgspec
from starlette.responses import Response

from hub.meeting.base import Refused
from hub.web.rendering import reason
from office.kit.jobs import Retry

if TYPE_CHECKING:
    from hub.web.asking import Ask
    from office.kit.slice import Handler


def as_json(value: object, status: int = 200) -> Response:
    """Answer with a value; the tag lets a screen see at once that nothing has changed."""
    body = msgspec.json.encode(value)
    tag = {"etag": f'"{sha256(body).hexdigest()[:32]}"'}
    return Response(body, status, tag, media_type="application/json")


def for_scripts(handler: Handler) -> Handler:
    """Turn a refusal into 404 for what is not there for this person, 503 or 400."""

    @wraps(handler)
    def answer(ask: Ask) -> Response:
        try:
            return handler(ask)
        except Refused as refusal:
            passing = 503 if isinstance(refusal, Retry) else 400
            told = reason(ask.here.language, refusal)
            return as_json({"refused": told}, 404 if refusal.reason == "doors.no_page" else passing)

    return answer
