"""Shows the text of an answer that was refused, so that its author can copy it."""

from collections.abc import Iterable
from functools import partial

from msgspec.structs import replace
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest, error_status
from office.kit.slice import Handler, Page

TEXT_FIELDS = ("text", "claim_reason", "reason", "why", "team", "notation")


def keeping_text(pages: Iterable[Page]) -> list[Page]:
    """Return pages whose error page repeats what was typed. Nothing is stored."""
    return [replace(page, post=partial(_post, page.post)) if page.post else page for page in pages]


def _post(handler: Handler, request: PageRequest) -> Response:
    """Call a handler. If it refuses, show the error together with the text that was typed."""
    try:
        return handler(request)
    except UserError as error:
        typed = "\n\n".join(filter(None, map(request.form.get, TEXT_FIELDS)))
        if not typed:
            raise
        return request.render("refused.html", error_status(error), refusal=error, unsent_text=typed)
