"""Sessions of several terms are told apart by name."""

import pytest

from hub.clock import localtime
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.terms import name_with_term
from hub.meeting.state.meeting import Session


@pytest.mark.parametrize(
    ("name", "term", "added"),
    [
        ("Kỳ họp thứ 5", "I (2021-2026)", " khóa I"),
        ("Kỳ họp về khoa học", "Khóa XI, nhiệm kỳ 2026 – 2031", " khóa XI"),
        ("Kỳ họp thứ 5", "2021-2026", " nhiệm kỳ 2021-2026"),
        ("Kỳ họp thứ 5 HĐND xã khoá I", "I", ""),
        ("Kỳ họp thứ 5", "", ""),
        ("", "I", ""),
    ],
)
def test_a_name_gets_its_term_once(name: str, term: str, added: str) -> None:
    assert name_with_term(name, term) == name + added


def test_lists_name_terms_once_there_are_two() -> None:
    def names(*terms: str) -> list[str]:
        outlines = (Outline(session=Session(name="Kỳ họp", term=term)) for term in terms)
        return list(Schedule(dict(enumerate(outlines)), localtime(0)).names.values())

    assert names("I", "Khóa I (2021-2026)", "") == ["Kỳ họp"] * 3
    assert names("I", "II", "") == ["Kỳ họp khóa I", "Kỳ họp khóa II", "Kỳ họp"]
