"""Keeps the addresses working that papers had in their own modules.

A paper's subject is its key, such as `bill:12`. A step is the last part of its address.
"""

from collections.abc import Callable
from typing import Literal
from urllib.parse import urlencode

from msgspec.structs import replace
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.fingerprints import fingerprint_of
from office.kit.slice import Handler
from office.kit.subjects import Subject
from office.paperwork import edit_views, views
from office.paperwork.drafts import paper_path

Step = Literal["", "file", "text", "word", "submit", "take-back"]
HANDLERS: dict[Step, Handler] = {
    "file": views.file,
    "text": edit_views.edit,
    "word": edit_views.upload,
    "submit": views.submit,
    "take-back": views.take_back,
}


def moved(
    step: Step, subject_of: str | Callable[[PageRequest], str], *, needs_seen: bool = True
) -> Handler:
    """Return the handler of a former address. A page redirects; a file or a form is handled.

    The subject may be a pattern with the path's placeholders, such as `bill:{id}`. Without
    `needs_seen`, the former form did not say which words its user had seen.
    """

    def handler(request: PageRequest) -> Response:
        subject = subject_of(request) if callable(subject_of) else subject_of.format(**request.path)
        if step == "" or (step == "text" and not request.form):
            query = f"?{urlencode(request.query)}" if request.query else ""
            return request.redirect(f"{paper_path(subject)}/{step}".rstrip("/") + query)
        kind, key = Subject.parse(subject)
        request = replace(request, path={"kind": kind, "key": key})
        if not needs_seen:
            seen = fingerprint_of(views.get_paper(request).official)
            request = replace(request, form={"seen": seen} | request.form)
        return HANDLERS[step](request)

    return handler
