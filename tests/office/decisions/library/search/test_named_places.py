"""A question that names an article, clause or point of an act gets that one first."""

from datetime import date

import pytest

from office.decisions.library.indexing import LISTED
from office.decisions.library.search.passages import search_passages
from office.decisions.library.search.provisions import rank_provisions
from office.text.similarity.questions import read_question
from tests.office.decisions.library.amending import BASE, act_text, add_confirmed, later
from tests.office.oversight.supervision.life.library_helpers import library as library

LONG = "Hộ nghèo ở vùng cao được hỗ trợ theo điều này và các điều khác. " * 20
ARTICLES = f"""Điều 5. Mức hỗ trợ
1. {LONG}
2. Mức thường
d) Bồn nhựa.
đ) Bồn thép.
2a. Mức cao.
3. {LONG}
Điều 5a. Hồ sơ
Điều 5d. Nơi nộp
Điều 5đ. Thời hạn nộp"""
OF_BASE = f"Nghị quyết số {BASE} như sau:"
INSERTING = f"""Bổ sung Điều 5b vào sau Điều 5a {OF_BASE}
“Điều 5b. Kiểm tra”
Điều 1a. Bổ sung khoản 2b vào sau khoản 2a Điều 5 {OF_BASE}
“2b. Mức riêng.”"""


@pytest.mark.parametrize("act", [f"Nghị quyết {BASE}", "NQ 91"])
def test_the_named_place_comes_first(library, act):
    add_confirmed(library, act_text(BASE, ARTICLES), later(INSERTING))
    for place, start in (
        ("Điều 5", "Điều 5. "),
        ("Điều 5a", "Điều 5a. "),
        ("dieu 5A", "Điều 5a. "),
        ("Điều 5d", "Điều 5d. "),
        ("Điều 5đ", "Điều 5đ. "),
        ("khoản 2 Điều 5", "2. "),
        ("khoản 2a Điều 5", "2a. "),
        ("điểm d khoản 2 Điều 5", "d) "),
        ("điểm đ khoản 2 Điều 5", "đ) "),
        ("Điều 5b", "“Điều 5b. "),
        ("khoản 2b Điều 5", "“2b. "),
    ):
        with library.house.office.connect() as connection:
            found = search_passages(connection, read_question(f"{place} {act}"), LISTED)
            first = rank_provisions(connection, found, date(2027, 1, 4))[0]
        assert first.quote.startswith(start), place
