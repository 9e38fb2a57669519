"""Each issuing body's letterhead, signer and seal."""

import pytest

from office.papers.outgoing.issuers import Issuer
from office.papers.signing.operations import seal_key
from office.text.official import texts


@pytest.mark.parametrize(
    ("key", "name", "lines", "capacity", "seal"),
    [
        (
            "committee:3",
            "Ban Pháp chế",
            ("HĐND TỈNH NGHỆ AN", "BAN PHÁP CHẾ"),
            "TM. BAN PHÁP CHẾ\nTRƯỞNG BAN",
            "seal",
        ),
        (
            "delegation",
            "Đoàn ĐBQH",
            ("", "ĐOÀN ĐẠI BIỂU QUỐC HỘI", "TỈNH NGHỆ AN"),
            "TM. ĐOÀN ĐẠI BIỂU QUỐC HỘI\nTRƯỞNG ĐOÀN",
            "seal_delegation",
        ),
        (
            "office",
            "Văn phòng HĐND",
            ("", "VĂN PHÒNG HĐND TỈNH NGHỆ AN"),
            "CHÁNH VĂN PHÒNG",
            "seal_office",
        ),
    ],
)
def test_a_body_has_its_own_form(key, name, lines, capacity, seal) -> None:
    issuer = Issuer(key, name, "Hội đồng nhân dân tỉnh Nghệ An khóa XIX")
    assert (texts.superior(issuer.letterhead), *texts.issuer(issuer.letterhead)) == lines
    assert texts.place_of(issuer.letterhead) == "Nghệ An"
    assert issuer.signer("An").capacity == capacity
    assert seal_key(key) == seal
