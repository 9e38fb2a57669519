"""The copy of the axis's list of bodies: how it is refreshed, searched and picked from."""

import pytest

from office.papers.exchange.axis_list import search
from office.papers.exchange.ends.port import Agency
from office.papers.exchange.ends.vdxp import VdxpEnd
from office.papers.exchange.simulator.faults import Faults, set_faults
from office.papers.exchange.tables import copies
from office.papers.outgoing.tables import deliveries
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.bodies_helpers import BODIES, fetch
from tests.office.papers.exchange.councils import rounds
from tests.office.papers.exchange.outages_helpers import HOUR, let_pass
from tests.office.papers.exchange.real_protocols_helpers import (
    axis,
    both,
    calls,
    protocol,
    subjects,
)
from tests.office.papers.registers.desk import OUT, fill, read

__all__ = ["axis", "both", "protocol"]
pytestmark = pytest.mark.slow
AGENCIES = [
    Agency(code="H5", name="Uỷ ban nhân dân tỉnh Đắk Lắk"),
    Agency(code=" h5.1 ", name="Sở Tài chính", pcode="H5", former_code="000.01.H5"),
    Agency(code="H6", name="UBND tỉnh Hà Tĩnh"),
    Agency(code="H6.1", name="Sở Tài chính", pcode="H6", former_code="000.01.H6"),
    Agency(code="không có mã"),
]


def found(council, asked: str) -> list[str]:
    with council.office.connect() as connection:
        return [row.code for row in search(connection, asked, 5000)[0]]


def test_a_clerk_finds_a_recipient_without_diacritics_among_namesakes(both, monkeypatch):
    us = both[0]
    monkeypatch.setattr(VdxpEnd, "agencies", lambda end: AGENCIES)
    us.know(name="Sở Tài chính", code="000.01.H6")
    assert "Dùng mã H6.1" in fetch(us)
    for asked in ("tai chinh dak lak", "SỞ TÀI ubnd đắk", "h5.1", "000.01.H5"):
        assert found(us, asked) == ["H5.1"]
    assert found(us, "uy ban nhan dan ha tinh") == ["H6", "H6.1"]
    us.issue("một", b"", "Sở Tài chính")
    assert "Tìm nơi nhận" in read(us.clerk, f"{OUT}/1")
    picker = f"{BODIES}?paper=1"
    assert us.other in read(us.clerk, f"{picker}&q=hoi+dong+hai")
    us.know(name=us.other, code="H2.02")
    for code in ("H5.1", "H5.1", "H2.02"):
        us.press(picker, act="add", code=code)
    assert fill(us.clerk, picker, act="add", code="H404").status_code == 400
    assert us.rows(deliveries, "name")[1:] == [
        ("Sở Tài chính (Uỷ ban nhân dân tỉnh Đắk Lắk)",),
        (f"{us.other} (H2.02)",),
    ]
    us.send(1)
    assert us.rows(copies, "organ") == [("000.01.H6",), ("H5.1",), ("H2.02",)]


@on_sqlite
def test_the_copy_is_refreshed_daily_and_outlasts_bad_answers(both, axis, monkeypatch):
    us = both[0]
    axis.bodies = 600
    us.round()
    assert found(us, "mo phong") == []
    let_pass(monkeypatch, 24 * HOUR)
    us.round()
    assert us.clerk.open(f"{BODIES}?q=mo+phong").text.count('name="code"') == 50
    assert "50 trong 600" in us.clerk.text()
    axis.bodies = 10
    let_pass(monkeypatch, 24 * HOUR)
    for fault in ("empty_answers", "cut_answers", "proxy_page_200", "variants"):
        set_faults(axis.folder, Faults(only="getAgenciesList", **{fault: True}))
        let_pass(monkeypatch, HOUR)
        before = calls(axis, "getAgenciesList")
        rounds(us, us)
        assert (calls(axis, "getAgenciesList"), len(found(us, "mo phong"))) == (before + 1, 600)
    assert "chưa đến một nửa" in read(us.clerk, BODIES)
    fetch(us)
    monkeypatch.setattr(VdxpEnd, "agencies", lambda end: [])
    assert "Trục không nêu cơ quan nào" in fetch(us)
    assert len(found(us, "mo phong")) == 10


@on_sqlite
def test_refusals_share_one_fetch_of_the_list(both, axis):
    us, them = both
    us.know(name="Sở Lạ", code="H7")
    axis.requests.clear()
    for title in ("một", "hai", "ba"):
        us.send(us.issue(title, b"", "Sở Lạ", us.other))
        rounds(us, them)
    assert subjects(them) == ["một", "hai", "ba"]
    assert calls(axis, "getAgenciesList") == 1
