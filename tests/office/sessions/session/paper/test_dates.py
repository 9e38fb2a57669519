"""Every paper bears the day and the hour of the hall, wherever the machine believes to stand."""

import io
import re
import time
from collections.abc import Iterator
from datetime import UTC, timedelta

import pytest
from docx import Document

from office.text.official.files import official_docx, official_pdf
from tests.office.secretariat import read_pdf
from tests.office.sessions.session.paper.dates_helpers import SIX, papers


@pytest.fixture(params=["UTC", "America/Los_Angeles", "Asia/Ho_Chi_Minh"], autouse=True)
def zone(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Let the machine stand somewhere."""
    with monkeypatch.context() as machine:
        machine.setenv("TZ", request.param)
        time.tzset()
        yield
    time.tzset()


def test_a_paper_printed_before_seven_is_of_today() -> None:
    for made in papers():
        assert made.dateline.endswith("ngày 10 tháng 03 năm 2027"), made.key
        assert "06:00:00 10/03/2027" in made.footnote, made.key


@pytest.mark.slow
@pytest.mark.no_cover
def test_files_say_when_they_were_made() -> None:
    made = papers()[0]
    pdf = official_pdf(made)
    assert "ngày 10 tháng 03 năm 2027" in " ".join(read_pdf(pdf, "-layout").split())
    written = re.search(rb"/CreationDate \(D:(\d{14})([^)]*)\)", pdf)
    assert written is not None
    assert written[1] == b"20270310060000", "as the clock on the paper says"
    about = Document(io.BytesIO(official_docx(made))).core_properties
    moment = SIX.astimezone(UTC)
    assert about.created == about.modified == moment
    assert moment.utcoffset() == timedelta(0)
