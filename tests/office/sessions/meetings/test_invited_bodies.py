"""Which invited body a guest comes from."""

from office.sessions.meetings.rules import names_body


def test_a_title_names_a_body_in_full_or_by_initials() -> None:
    assert names_body("giám đốc so tai chinh", "Sở Tài chính")
    assert names_body("Phó Chủ tịch UBND", "Ủy ban nhân dân tỉnh")
    assert not names_body("Phó Chủ tịch UBND", "Ủy ban Mặt trận Tổ quốc")
