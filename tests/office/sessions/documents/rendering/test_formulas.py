"""Borders, letterheads and signatures are not taken for equations."""

import pytest

from office.kit.word_text import gaps
from office.sessions.documents.rendering.formulas import with_formulas
from office.sessions.documents.rendering.layout import Box


def read(lines, bars=(), pictures=()):
    return [" ".join(word.text for word in line) for line in with_formulas(lines, bars, pictures)]


@pytest.mark.parametrize(
    ("top", "bottom", "bar", "expected"),
    [
        ("10", "30", (99, 114, 121, 115), ["10/30"]),
        ("10", "30", (95, 114, 125, 115), ["10", "30"]),  # a cell's border
        ("10", "30", (100, 111, 120, 112), ["10", "30"]),  # an underline
        ("HĐND", "Số", (99, 114, 121, 115), ["HĐND", "Số"]),
    ],
)
def test_only_a_fractions_bar_joins_two_lines(top, bottom, bar, expected):
    lines = [[Box(top, 100, 100, 120, 114)], [Box(bottom, 100, 115, 120, 129)]]
    assert read(lines, [Box("", *bar)]) == expected


def test_a_picture_is_marked_only_where_it_continues_the_text():
    lead, picture = [Box("sau:", 90, 100, 120, 114)], [Box("", 300, 120, 400, 150)]
    assert read([lead], pictures=picture) == ["sau:", gaps.PICTURE]
    assert read([lead, [Box("Lưu", 90, 128, 120, 142)]], pictures=picture) == ["sau:", "Lưu"]
    assert read([[Box("số", 403, 128, 420, 142)]], pictures=picture) == [f"{gaps.PICTURE} số"]
    assert read([[Box("HĐND", 403, 128, 420, 142)]], pictures=picture) == ["HĐND"]
