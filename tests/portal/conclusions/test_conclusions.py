"""A supervision on its resolution's life, in the ledger and on the portal."""

import pytest

from office.casework.tasks.passages import Origin
from office.decisions.record.life.tables import entered
from office.oversight.supervision import hooks
from office.oversight.supervision.rules import Kind
from office.oversight.supervision.tables import supervisions
from office.public.publishing.outcomes.erasure import erase_lost
from office.public.publishing.tables import editions
from tests.office.casework.tasks.workshop import Workshop
from tests.office.oversight.supervision.helpers import (
    CONCLUDED,
    CONCLUSION,
    ONE,
    form_delegation,
    plan,
    record,
    said,
    send,
)
from tests.office.public.publishing.council import portal_on, soon
from tests.portal.conclusions.helpers import publish

pytestmark = pytest.mark.slow
EDITION = "/office/publishing/editions/conclusions/1"


@pytest.fixture
def shop(backoffice) -> Workshop:
    shop = Workshop(backoffice)
    with shop.change() as tx:
        tx.insert(entered, title="Thu hút bác sĩ", notation="58/NQ-HĐND", day=shop.today)
    plan(shop, resolution="n1")
    form_delegation(shop)
    text = f"{CONCLUDED}\nGọi 0912345678\nXã | Thiếu\nVùng cao | 12"
    send(backoffice.clerk, f"{CONCLUSION}/text", text=text)
    assert EDITION not in backoffice.clerk.open("/office/publishing?kind=conclusions").text
    record(shop, CONCLUSION)
    origin = Origin(source="conclusion", subject="conclusion:1", source_title="Kết luận")
    shop.give("Mua đủ thuốc", origin=origin)
    return shop


def test_a_supervision_shows_on_its_resolution_and_in_the_ledger(shop):
    clerk = shop.house.clerk
    assert "58/NQ-HĐND Thu hút bác sĩ" in said(clerk, ONE)
    assert "Thuốc <b>ở xã" in said(clerk, "/office/library/n1")
    ledger = said(clerk, "/office/ledger")
    report = said(clerk, "/office/ledger/report")
    for words in ("Thuốc <b>ở xã", "58/NQ-HĐND", "07/ĐGS", "Mua đủ thuốc"):
        assert words in ledger
        assert words in report
    assert send(clerk, f"{ONE}/edit", resolution="n2").status_code == 400
    assert send(clerk, f"{ONE}/edit", resolution=None).status_code == 303
    assert shop.house.rows(supervisions, "resolution") == [("n1",)]
    send(clerk, f"{ONE}/edit", resolution="")
    assert "Thuốc <b>ở xã" not in said(clerk, "/office/library/n1")


def test_the_report_marks_a_task_whose_conclusion_was_replaced(shop):
    with shop.change() as tx:
        hooks.note_annulment(tx, 1, Kind.CONCLUSION, "07/ĐGS")
    report = said(shop.house.clerk, "/office/ledger/report")
    assert "Mua đủ thuốc" in report.partition("kết luận đã hủy số")[2]
    with shop.change() as tx:
        hooks.note_issue(tx, 1, Kind.CONCLUSION, "08/ĐGS", shop.today, "")
    assert "Chưa hoàn thành, căn cứ" in said(shop.house.clerk, "/office/ledger/report")


@pytest.mark.both_databases
def test_a_conclusion_is_public_from_its_publication_to_its_annulment(shop):
    house = shop.house
    resolution = f"/resolutions/58-nq-hdnd-{shop.today.year}"
    lists = ("/conclusions", "/search?q=thieu thuoc", "/search?q=07/ĐGS", resolution)
    with portal_on(house.office, house.doors.settings, soon()) as citizen:
        assert citizen.get("/conclusions/1").status_code == 404
        publish(house.clerk, EDITION)
        page = citizen.get("/conclusions/1").text
        assert all(words in page for words in ("Còn thiếu thuốc", "<td>Vùng cao", "Mua đủ thuốc"))
        assert not any(words in page for words in ("0912345678", "Thu hút", "đúng hạn"))
        publish(house.clerk, f"/office/publishing/editions{resolution}")
        shop.judge(shop.report(1))
        page = citizen.get("/conclusions/1").text
        assert all(words in page for words in ("Thu hút", "đúng hạn"))
        assert [path for path in lists if "/conclusions/1" not in citizen.get(path).text] == []
    with shop.change() as tx:
        hooks.note_annulment(tx, 1, Kind.CONCLUSION, "07/ĐGS")
        hooks.note_issue(tx, 1, Kind.CONCLUSION, "08/ĐGS", shop.today, "")
    with portal_on(house.office, house.doors.settings, soon()) as citizen:
        assert citizen.get("/conclusions/1?version=1").status_code == 404
        assert [path for path in lists if "/conclusions/1" in citizen.get(path).text] == []
    with shop.change() as tx:
        erase_lost(tx)
    assert house.rows(editions, "state") == [("erased",), ("published",)]
    assert "bí mật nhà nước" not in said(house.clerk, EDITION)
