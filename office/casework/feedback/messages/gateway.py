"""Hands one text message to the province's gateway, in the form that the settings describe."""

import json
import re
from collections.abc import Iterable
from contextlib import suppress
from http import HTTPStatus
from urllib.parse import quote_plus

from hub.settings import Settings
from office.kit.jobs import Retry

TIMEOUT, LONGEST_ANSWER = 20, 16_384
UNREACHABLE = "messages.gateway_unreachable"


def send_text(settings: Settings, number: str, words: str, id: str) -> None:
    """Send a text message, or raise `Retry`.

    Every failure is retried, because gateways do not agree on how to say that a number is wrong.
    """
    values = {"to": f"84{number[1:]}", "local": number, "text": words, "id": id}
    as_json = settings.sms_body.lstrip().startswith("{")

    def filled(match: re.Match[str]) -> str:
        return json.dumps(values[match[1]])[1:-1] if as_json else quote_plus(values[match[1]])

    body = re.sub(r"\{(to|local|text|id)\}", filled, settings.sms_body)
    kind = "application/json" if as_json else "application/x-www-form-urlencoded"
    status, answer = _post(settings, body.encode(), kind)
    if status >= HTTPStatus.INTERNAL_SERVER_ERROR or status == HTTPStatus.TOO_MANY_REQUESTS:
        raise Retry(UNREACHABLE)
    if status >= HTTPStatus.MULTIPLE_CHOICES or settings.sms_accepted not in answer:
        raise Retry("messages.refused", status=status)  # its words may quote the number


def _post(settings: Settings, body: bytes, kind: str) -> tuple[int, str]:
    """Post to the gateway, and return the status and text of its response, or raise `Retry`.

    No redirect is followed, because the secret is for this address alone.
    """
    import httpx2  # slow to import

    from office.kit.connections.http import post_directly

    name, _, secret = settings.sms_header.partition(":")
    headers = {"Content-Type": kind} | ({name: secret} if name else {})
    try:
        with post_directly(settings.sms_url, headers, body, TIMEOUT) as answer:
            return answer.status_code, _start_of(answer.iter_raw()).decode(errors="replace")
    except (httpx2.HTTPError, httpx2.InvalidURL, OSError, ValueError) as error:
        raise Retry(UNREACHABLE) from error


def _start_of(chunks: Iterable[bytes]) -> bytes:
    """Return the start of an answer, even one that is cut short: a retry would repeat the text."""
    from httpx2 import RemoteProtocolError

    start = b""
    with suppress(RemoteProtocolError):
        for chunk in chunks:
            if len(start := start + chunk) >= LONGEST_ANSWER:
                break
    return start[:LONGEST_ANSWER]
