"""An import keeps raised and lowered text, and still reads times."""

from datetime import time

import pytest

from office.kit.tabular.times import extract_times
from tests.office.kit.tabular.formats.helpers import table, word
from tests.office.kit.tabular.formats.made import values, with_rows


@pytest.mark.parametrize(
    ("typed", "way", "read"),
    [
        ("Mức 10|-||6| trên 5 m|2", "super", "Mức 10⁻⁶ trên 5 m²"),
        ("Khí H|2|S", "sub", "Khí H₂S"),
        ("7|h|30 - 8|h45|, 9h|00’", "super", "7h30 - 8h45, 9h00’"),
        ("Lúc 7 giờ |30| xả 10|30| m|3", "super", "Lúc 7 giờ 30 xả 10³⁰ m³"),
        ("Họ và tên|(1)", "super", "Họ và tên(1)"),
        ("|12", "super", "12"),
    ],
)
def test_word_and_excel_keep_indices(typed, way, read):
    looks = "", f'<rPr><vertAlign val="{way}script"/></rPr>'
    runs = "".join(
        f"<r>{looks[at % 2]}<t>{text}</t></r>" for at, text in enumerate(typed.split("|"))
    )
    assert values(word(table(f"<tc><p>{runs}</p></tc>"))) == [(read,)]
    assert values(with_rows(f'<row><c t="inlineStr"><is>{runs}</is></c></row>')) == [(read,)]


def test_a_time_may_be_typed_in_raised_letters():
    assert extract_times("7ʰ30 - 8ʰ⁴⁵").hours == (time(7, 30), time(8, 45))
