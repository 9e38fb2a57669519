"""A province and its communes know each other from the list of bodies."""

import pytest
from msgspec.structs import force_setattr, replace

from office.papers.exchange.ends.port import Agency
from office.papers.exchange.levels import relation_of, web_address
from office.papers.exchange.organs.tables import organs
from office.papers.exchange.tables import PATH, copies, inbox
from tests.office.papers.exchange.councils import rounds
from tests.office.papers.exchange.province import AN_HOA, PROVINCE, STRANGER, TAN_PHU, province
from tests.office.papers.registers.desk import OUT

__all__ = ["province"]


@pytest.mark.parametrize(
    ("other", "own", "relation"),
    [
        (PROVINCE, TAN_PHU, "superior"),
        (AN_HOA, PROVINCE, "commune"),
        (replace(AN_HOA, name="HĐND đặc khu Cồn Cỏ", pcode=" h5"), PROVINCE, "commune"),
        (AN_HOA, TAN_PHU, ""),
        (STRANGER, PROVINCE, ""),
        (replace(AN_HOA, name="Ban Pháp chế HĐND tỉnh"), PROVINCE, ""),
        (replace(PROVINCE, name="Ủy ban nhân dân tỉnh Sông Xanh"), TAN_PHU, ""),
        (TAN_PHU, None, ""),
    ],
)
def test_only_councils_are_above_and_below_each_other(other, own, relation):
    assert relation_of(other, own) == relation


@pytest.mark.parametrize(
    "raw",
    [
        "javascript:alert(1)",
        "//a.example",
        "https://",
        "https://[",
        "https://a.example@b.example",
        "https://a.example\\b",
        "java\nscript://a.example",
        "https://" + "a" * 300,
    ],
)
def test_only_a_web_address_is_a_portal(raw):
    assert web_address(raw) == ""
    assert web_address("http://a.localhost:8000") == "http://a.localhost:8000"


@pytest.mark.slow
def test_one_press_addresses_a_paper_to_every_commune_even_a_new_one(province):
    upper, commune = province.open(PROVINCE), province.open(TAN_PHU)
    new = Agency(code="H5.003", name="Hội đồng nhân dân xã Mới", pcode="H5")
    province.list(PROVINCE, TAN_PHU, AN_HOA, STRANGER, new)
    upper.round()
    paper = upper.issue("về ngân sách", b"", "Lưu trữ tỉnh")
    assert "Thêm tất cả HĐND cấp xã (3)" in upper.shows(f"/office/outgoing/{paper}")
    upper.clerk.follow(upper.clerk.fill_in(f"{PATH}/bodies?paper={paper}", act="communes"))
    assert "Thêm tất cả" not in upper.clerk.text()
    upper.send(paper)
    upper.round()
    trays = sorted(file.parent.name for file in province.post.glob("*/*.edxml"))
    assert trays == ["H5.001", "H5.002", "H5.003"]
    rounds(commune)
    assert commune.rows(inbox, "state", "sender_name") == [("waiting", PROVINCE.name)]
    assert commune.rows(organs, "code").count(("H5",)) == 1
    assert upper.rows(organs, "code").count(("H5.001",)) == 1


@pytest.mark.slow
def test_on_a_provinces_server_other_bodies_are_left_to_another_way(province):
    upper = province.open(PROVINCE)
    paper = upper.issue("về ngân sách", b"", upper.other, TAN_PHU.name)
    force_setattr(upper.site.auth.settings, "province_socket", "workers.sock")
    assert f"máy chủ này, cần gửi cách khác: {upper.other}." in upper.shows(f"{OUT}/{paper}")
    upper.send(paper)
    assert upper.rows(copies, "organ") == [(TAN_PHU.code,)]
