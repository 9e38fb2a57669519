"""Reads the Word file in which a clerk has finished a paper. The file itself is not kept."""

import msgspec

from hub.meeting.base import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import one_line, within
from office.kit.formats import parse_list
from office.official.addressees import expand_recipients
from office.official.document import Official, ReturnedBody
from office.official.files import read_returned
from office.official.texts import letter_subject

MOST_BLOCKS = 5000
LONGEST_TITLE = 1000


def read_upload(request: PageRequest) -> ReturnedBody:
    if request.upload is None or not request.upload.content:
        raise UserError("minutes.file_needed")
    returned = read_returned(request.upload.content)
    if not returned.blocks:
        raise UserError("paperwork.file_empty")
    if len(returned.blocks) > MOST_BLOCKS:
        raise UserError("official.too_long")
    return returned


def uploaded_values(request: PageRequest, sent: Official) -> dict[str, str]:
    """Return the uploaded body, and the title and recipients if the file changes them."""
    returned = read_upload(request)
    return {"upload": msgspec.json.encode(returned).decode()} | changed_details(returned, sent)


def changed_details(returned: ReturnedBody, sent: Official) -> dict[str, str]:
    """Return a file's title and recipients, each only if it differs from what was sent."""
    values = {}
    if returned.title and returned.title != (letter_subject(sent) or sent.title):
        values["title"] = within(one_line(returned.title), LONGEST_TITLE)
    names = parse_list(expand_recipients(returned, sent))
    if names and set(names) != set(parse_list(sent.recipients)):
        values["recipients"] = "\n".join(names)
    return values
