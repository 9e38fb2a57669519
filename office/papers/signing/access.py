"""Helpers that the signing pages share."""

from base64 import b64decode
from collections.abc import Callable
from functools import partial

from starlette.responses import JSONResponse, Response

from hub.errors import UserError
from hub.web.rendering import error_message
from hub.web.requests import PageRequest
from hub.web.security import POLICY
from office.kit.rendering import render
from office.kit.text import format_timestamp
from office.papers.outgoing.operations import signing_notes
from office.papers.signing.operations import Signing
from office.papers.signing.plugin.connection import plugin_url

ScriptAnswer = dict[str, object]
REASON = 1000  # characters

# Signing's other errors concern the key or a service, so the next paper would fail too.
PAPER_ERRORS = (
    "signing.not_your_turn",
    "signing.no_field",
    "signing.upload_changed",
    "signing.upload_damaged",
    "signing.upload_other",
    "signing.upload_reserved",
    "signing.plugin_number_taken",
)


def signing_of(request: PageRequest) -> Signing:
    return Signing(
        request.site.office, request.site.auth.settings, request.acting_user, request.now
    )


def page(request: PageRequest, template: str, **values: object) -> Response:
    values["notes_on"] = partial(signing_notes, request)
    return render(request, f"signing/{template}.html", minute=format_timestamp, **values)


def ask_reason(
    request: PageRequest,
    title: str,
    path: str,
    *,
    takes_back: bool,
    seen: object = "",
    refusal: UserError | None = None,
) -> Response:
    values = {"about": title, "origin": path, "takes_back": takes_back, "seen": seen}
    typed = request.form.get("reason", "")
    return page(request, "return", typed=typed, longest=REASON, refusal=refusal, **values)


def page_with_token(request: PageRequest, template: str, **values: object) -> Response:
    """Render a page that may connect to the token's agent and to the plug-in.

    The content security policy of every other page forbids that.
    """
    port = request.site.auth.settings.signing_token_port
    agent = f"http://127.0.0.1:{port}" if port else ""
    plugin = plugin_url(request.site.auth.settings)
    answer = page(request, template, agent=agent, plugin=plugin, **values)
    answer.headers["content-security-policy"] = POLICY.format(socket=f"{agent} {plugin}".strip())
    return answer


def json_step(request: PageRequest, step: Callable[[], ScriptAnswer]) -> Response:
    """Answer the page's script with the result of a step, or with why it was refused."""
    try:
        return JSONResponse(step())
    except UserError as error:
        return json_refusal(request, error)


def json_refusal(request: PageRequest, error: UserError) -> Response:
    """Tell the page's script why a step was refused, and whether other papers may go on."""
    one_paper = error.reason in PAPER_ERRORS or not error.reason.startswith("signing.")
    message = error_message(request.user.language, error)
    return JSONResponse({"refused": message, "scope": "paper" if one_paper else "all"}, 400)


def decode_base64(raw_value: str) -> bytes:
    try:
        return b64decode(raw_value, validate=True)
    except ValueError:
        raise UserError("signing.certificate_unreadable") from None
