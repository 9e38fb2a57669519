"""What `test_post.py` shares with other tests."""

from datetime import date, timedelta

import pytest

from hub.clock import localtime
from office.papers.exchange.edxml.messages import (
    Attachment,
    Document,
    Organ,
)
from tests.office.papers.exchange.councils import OPAQUE, two_councils

LETTER = Document(
    sender=Organ("H2.01", "Hai"),
    to=(Organ("H1.01", "Một"),),
    id="letter-7",
    number="7",
    notation="HĐND-VP",
    subject="V/v <b>đê</b>",
    issued=date(2026, 1, 5),
    type_name="Công văn",
    attachments=(Attachment("a.bin", OPAQUE),),
)


@pytest.fixture
def both(tmp_path, office_db, bundled):
    (axis := tmp_path / "axis").mkdir()
    with two_councils(tmp_path, office_db, exchange_folder=str(axis)) as councils:
        yield councils


def in_ten_days(council) -> date:
    return localtime(council.now).date() + timedelta(days=10)
