"""Reads the Word file in which a clerk has finished a paper. The file itself is not kept."""

from hub.meeting.base import UserError
from hub.web.requests import PageRequest
from office.official.document import ReturnedBody
from office.official.files import read_returned

MOST_BLOCKS = 5000


def read_upload(request: PageRequest) -> ReturnedBody:
    if request.upload is None or not request.upload.content:
        raise UserError("minutes.file_needed")
    returned = read_returned(request.upload.content)
    if not returned.blocks:
        raise UserError("paperwork.file_empty")
    if len(returned.blocks) > MOST_BLOCKS:
        raise UserError("official.too_long")
    return returned
