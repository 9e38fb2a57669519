"""Keeps the old URL and form of a letter that transfers petitions working.

Such letters are now handled on the shared pages of `office.paperwork`.
"""

from msgspec.structs import replace
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from office.paperwork.drafts import say
from office.paperwork.moved import moved
from office.petitions.sending import batches


def file(request: PageRequest) -> Response:
    """Send the PDF or Word file of the submitted letter, even if a later version replaced it."""
    with request.site.office.connect() as connection:
        letter = or_404(batches.find_letter(connection, parse_id(request.path["id"])))
    format = request.path["format"]
    digest = or_404({"pdf": letter.pdf, "docx": letter.docx}.get(format))
    name = say(f"sending.name_{letter.kind}", body=letter.body)
    return send_file(request, digest, f"{name}.{format}")


def withdraw(request: PageRequest) -> Response:
    """Pass the old form for withdrawing a letter on to the paper's page."""
    with request.site.office.connect() as connection:
        letter = or_404(batches.find_letter(connection, parse_id(request.path["id"])))
    form = request.form | {"seen": str(letter.id)}
    return moved("take-back", letter.subject)(replace(request, form=form))
