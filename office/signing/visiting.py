"""What the pages of signing share."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.clock import hall_time
from hub.web.security import POLICY
from office.kit.rendering import show
from office.signing.work import Signing

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask


def signing_of(ask: Ask) -> Signing:
    return Signing(ask.site.office, ask.site.doors.settings, ask.by, ask.now)


def page(ask: Ask, template: str, **values: object) -> Response:
    status = 400 if values.get("refusal") else 200
    return show(ask, f"signing/{template}.html", status, minute=_minute, **values)


def _minute(at: int) -> str:
    return f"{hall_time(at):%H:%M %d/%m/%Y}"


def page_with_token(ask: Ask, template: str, **values: object) -> Response:
    """Answer with a page that may talk to the token's agent; no other page may."""
    port = ask.site.doors.settings.signing_token_port
    agent = f"http://127.0.0.1:{port}" if port else ""
    answer = page(ask, template, agent=agent, **values)
    answer.headers["content-security-policy"] = POLICY.format(socket=agent)
    return answer
