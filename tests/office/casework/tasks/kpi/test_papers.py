"""Documents, publication, verification and explanation sessions, each with its list."""

from datetime import date

import pytest

from db.engine import write
from office.casework.tasks.kpi.rules import OF_SESSIONS
from office.casework.tasks.kpi.tables import entries, sessions
from office.decisions.record.life.tables import stages
from office.sessions.documents.rules import Kind
from tests.office.oversight.supervision.life.views_helpers import file, recorded

KPI = "/office/kpi"


@pytest.mark.both_databases
def test_the_record_and_the_office_tell_the_four_measures(shop):
    clerk, held = shop.house.clerk, {"id": 1, "number": 1, "secrets": "", "name": "Kỳ 9"}
    held |= {"day": date(2025, 7, 9), "closed": True, "counts": dict.fromkeys(OF_SESSIONS, (0, 0))}
    with write(shop.house.office) as connection:
        connection.execute(sessions.insert().values(held))
    file(shop, Kind.VERIFICATION, "55/BC-BPC")
    key = recorded(shop).rpartition("/")[2]
    recorded(shop, "fees", "31/2025/NQ-HĐND")
    recorded(shop, "defence", "32/2025/NQ-HĐND", closed=True, withheld=True)
    with shop.change() as tx:
        tx.insert(stages, resolution=key, stage="published", day=date(2025, 7, 17), paper="")
    clerk.open(form := f"{KPI}/digital/entries?period=2025")
    assert clerk.fill_in(form, title="Bản đồ", day=f"1/1/{shop.today.year + 1}").status_code == 400
    clerk.follow(clerk.fill_in(form, title="Bản đồ", day="9/7/2025"))
    assert "Bản đồ 09/07/2025, văn phòng nhập 0 1" in clerk.text()
    clerk.open(f"{KPI}?period=2025")
    for said in ("1 / 2 tài liệu", "1 / 2 nghị quyết", "0 / 1 báo cáo thẩm tra", "0 / 1 năm"):
        assert said in clerk.text()
    clerk.open(f"{KPI}/published?period=2025-3")
    assert "Về fees hạn 17/07/2025, chưa ghi ngày công bố" in clerk.text()
    clerk.open(f"{KPI}/digital?period=2025")
    clerk.follow(clerk.fill_in(f"{form}&row=1"))
    assert shop.house.rows(entries, "title") == []
    clerk.follow(clerk.send(f"{KPI}/digital/target?undo"))
    assert shop.house.rows(entries, "title") == [("Bản đồ",)]
