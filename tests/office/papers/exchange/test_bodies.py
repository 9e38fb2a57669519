"""The directory and the axis disagree: the others get their post, and the clerk mends the rest."""

import pytest

from office.kit.text import format_timestamp
from office.papers.exchange.ends.axis import AxisEnd
from office.papers.exchange.ends.port import Agency
from office.papers.exchange.organs.tables import organs
from office.papers.exchange.simulator.faults import Faults, set_faults
from office.papers.exchange.tables import PATH, copies, inbox, outbox
from office.papers.outgoing.tables import deliveries
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.bodies_helpers import BODIES, axis, both, fetch
from tests.office.papers.exchange.councils import rounds
from tests.office.papers.registers.desk import OUT, fill, read

__all__ = ["axis", "both"]


def assert_the_gold_key_leads_to_mending(council) -> None:
    for path in (f"{PATH}/out/1", f"{OUT}/1"):
        assert "Không gửi được" in read(council.clerk, path)
        assert f'class="key gold" href="{BODIES}"' in council.clerk.page


@pytest.mark.slow
def test_an_unknown_body_is_named_holds_up_nobody_and_gets_the_paper_once_it_is_mended(both):
    us, them = both
    us.know(name="Sở Y tế", code="H7")
    us.send(us.issue("một", b"", "Sở Y tế", us.other))
    us.send(us.issue("hai"))
    rounds(us, them, us)
    assert them.rows(inbox, "subject") == [("một",), ("hai",)]
    assert us.rows(deliveries, "state") == [("unsent",), ("sent",), ("sent",)]
    assert "Sở Y tế (H7) Trục không có mã định danh này" in read(us.clerk, f"{PATH}/out/1")
    assert "Trục không có mã của: Sở Y tế" in read(us.clerk, f"{OUT}/1")
    assert "01/NQ-HĐND còn nơi chưa gửi được" in read(us.clerk, "/office")
    assert_the_gold_key_leads_to_mending(us)
    first = f"gửi qua Trục liên thông lúc {format_timestamp(us.rows(outbox, 'ended_at')[0][0])}"
    us.later(120)
    assert "Dùng mã H99.13" in fetch(us)
    assert fill(us.clerk, BODIES, adopt="3 H99.12").status_code == 400
    us.press(BODIES, adopt="3 H99.13")
    assert 'class="key gold" data-final form="axis"' in us.clerk.open(f"{PATH}/out/1").text
    us.send(1)
    rounds(us, them, us)
    assert f"{first} · gói sau cùng lúc" in read(us.clerk, f"{PATH}/out/1")
    assert us.rows(copies, "organ", "status") == [("H2.01", "01")] * 2 + [("H99.13", "03")]
    assert them.rows(inbox, "times") == [(1,), (1,)]
    assert "chưa gửi được" not in read(us.clerk, "/office")


@on_sqlite
def test_a_recall_reaches_the_others_when_a_body_has_left_the_axis(both, axis):
    us, them = both
    (leaving := AxisEnd(axis.url, "H8")).register(Agency(code="H8"))
    for code in ("H7", "H8"):
        us.know(name=f"Sở {code}", code=code)
    us.send(us.issue("một", b"", "Sở H7", "Sở H8", us.other))
    us.round()
    leaving.unregister("H8")
    us.press(f"{PATH}/out/1/recall", reason="Ký nhầm")
    rounds(us, them, us)
    assert us.rows(copies, "recall") == [("",), ("13",), ("15",)]
    assert "Gói sau cùng không gửi được" in read(us.clerk, f"{PATH}/out/1")
    assert "key gold" not in us.clerk.page
    assert "chưa gửi được" not in read(us.clerk, "/office")
    assert [bool(fault) for (fault,) in us.rows(outbox, "fault")] == [False, True, False]


@on_sqlite
def test_only_the_ticked_bodies_of_the_axis_enter_the_directory(both, axis):
    us = both[0]
    assert f'href="{BODIES}"' in us.clerk.open("/office/organs").text
    AxisEnd(axis.url, "H8").register(Agency(code="H8", name="<b>Ban</b> Dân tộc"))
    assert "Sở Tư pháp" in fetch(us)
    assert "Sở Tư pháp" not in read(us.clerk, f"{BODIES}?q=dan+toc")
    assert "&lt;b&gt;Ban" in us.clerk.page
    assert fill(us.clerk, BODIES, act="add", code="H2.01").status_code == 400  # we have it
    us.press(BODIES, act="add", code="H99.12")
    assert us.rows(organs, "name", "code")[2:] == [("Sở Tư pháp", "H99.12")]
    set_faults(axis.folder, Faults(away=True))
    assert "HTTP 503" in (page := fetch(us))
    assert ("Sở Y tế" in page, "Sở Tư pháp" in page) == (True, False)
