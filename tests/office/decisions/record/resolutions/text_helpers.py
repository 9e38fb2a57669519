"""What `test_text.py` shares with other tests."""

from office.decisions.record.resolutions.text.extraction import extract_draft
from office.decisions.record.resolutions.text.fragments import parse_blocks


def pieces_of(text):
    return extract_draft(parse_blocks(text))[1]
