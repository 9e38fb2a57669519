"""What `test_cards.py` shares with other tests."""

import re

from tests.office.secretariat import read_pdf


def pin_on(pdf: bytes) -> str:
    found = re.findall(r"\b(\d{6})\b", read_pdf(pdf, "-layout"))
    assert len(found) == 1
    return str(found[0])
