"""Hands one text message to the province's gateway, in the form that the settings describe."""

import json
import re
from contextlib import closing
from functools import partial
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from urllib.parse import quote_plus, urlsplit

from hub.settings import Settings
from office.kit.connections.tls import tls_context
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
    try:
        status, answer = _post(settings, body.encode(), kind)
    except (OSError, HTTPException, ValueError) as error:
        raise Retry(UNREACHABLE) from error
    if status >= HTTPStatus.INTERNAL_SERVER_ERROR or status == HTTPStatus.TOO_MANY_REQUESTS:
        raise Retry(UNREACHABLE)
    if status >= HTTPStatus.MULTIPLE_CHOICES or settings.sms_accepted not in answer:
        raise Retry("messages.refused", status=status)  # its words may quote the number


def _post(settings: Settings, body: bytes, kind: str) -> tuple[int, str]:
    """Post to the gateway, and return the status and text of its response.

    No redirect is followed, because the secret is for this address alone.
    """
    url = urlsplit(settings.sms_url)
    name, _, secret = settings.sms_header.partition(":")
    headers = {"Content-Type": kind} | ({name: secret.strip()} if name else {})
    secure = url.scheme == "https"
    connect = partial(HTTPSConnection, context=tls_context()) if secure else HTTPConnection
    with closing(connect(url.netloc, timeout=TIMEOUT)) as gateway:
        gateway.request("POST", f"{url.path or '/'}?{url.query}".removesuffix("?"), body, headers)
        with gateway.getresponse() as answer:
            return answer.status, answer.read(LONGEST_ANSWER).decode(errors="replace")
