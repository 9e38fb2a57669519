"""The blanks for number and date give way to the seal's signatures."""

import pytest

from tests.office.papers.signing.papers import CHAIR, SECRETARY, unsigned
from tests.office.secretariat import read_pdf


@pytest.mark.slow
def test_an_issued_paper_has_no_blanks_left(issued):
    assert "ngày … tháng" in read_pdf(unsigned(SECRETARY, CHAIR))
    assert "…" not in read_pdf(issued)
