"""A paper's title names a session with its council and term."""

import pytest

from hub.meeting.state.meeting import Session
from office.papers.paperwork.session_names import full_name


@pytest.mark.parametrize(
    ("name", "term", "added"),
    [
        ("Kỳ họp thứ 4", "Khóa IX, nhiệm kỳ 2026 - 2031", " HĐND thành phố Huế khóa IX"),
        ("Kỳ họp thứ 4", "2026-2031", " HĐND thành phố Huế"),
        ("Kỳ họp thứ 4 HĐND thành phố", "IX", " khóa IX"),
        ("Kỳ họp thứ 4 HĐND thành phố khóa IX", "IX", ""),
    ],
)
def test_a_name_gains_what_it_lacks(name, term, added):
    session = Session(name=name, council="Hội đồng nhân dân thành phố Huế", term=term)
    assert full_name(session) == name + added
