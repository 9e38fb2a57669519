"""The fragments of a page that change, each drawn by its macro in `regions.html`."""

from functools import partial

from office.public.publishing.sessions.public import word_items, word_kind, word_result
from portal.kit.rendering import templates
from portal.kit.requests import PortalRequest
from portal.live.public_state import LiveView

BAND = ("status", "now", "result", "strip")
PAGE = ("status", "heading", "floor", "captions", "note", "results", "coming")


def regions(request: PortalRequest, shown: LiveView, names: tuple[str, ...]) -> dict[str, str]:
    values = {"t": request.t, "shown": shown, "business": shown.business}
    values |= {
        words.__name__: partial(words, request.language)
        for words in (word_kind, word_result, word_items)
    }
    macros = templates().get_template("live/regions.html").make_module(values)
    return {f"live-{name}": getattr(macros, name)().strip() for name in names}
