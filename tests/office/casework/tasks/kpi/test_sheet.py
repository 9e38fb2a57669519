"""Each figure is what was done by the first deadline, and opens exactly its rows."""

import io
import re
from datetime import date
from html import unescape

import pytest

from office.casework.tasks import extensions, operations
from office.casework.tasks.kpi.tables import targets
from office.casework.tasks.passages import Origin
from office.casework.tasks.rules import Status
from office.kit.rights.bodies import Body
from tests.office.casework.petitions.likeness.said import raised
from tests.office.casework.tasks.workshop import DAY
from tests.office.secretariat import read_pdf

pytestmark = pytest.mark.slow

KPI = "/office/kpi"
DUE = date(2025, 3, 31)
CONCLUDED = Origin(source="conclusion", subject="conclusion:1", source_title="Kết luận")


def give_tasks(shop) -> None:
    def give(done: date | None = None, **more) -> int:
        task = shop.give(**{"due": DUE, "given_on": date(2025, 1, 2)} | more)
        if done:
            said = {"on_paper": True, "notation": "1/BC", "day": done}
            shop.judge(shop.report(task, body=more.get("lead"), **said))
        return task

    give(DUE, origin=CONCLUDED)
    give(DUE + DAY, origin=CONCLUDED, lead=Body("=Sở <b>Lạ"))
    extended, withdrawn = give(origin=CONCLUDED), give()
    give(DUE, due=DUE + DAY)
    with shop.change() as tx:
        later = shop.today + 9 * DAY
        extensions.decide(tx, extensions.ask(tx, extended, later, "Chờ vốn."), later)
        operations.set_status(tx, withdrawn, Status.WITHDRAWN, "Giao trùng.")


@pytest.fixture
def clerk(shop):
    give_tasks(shop)
    for more in (
        {"state": "answered", "answered_on": DUE},
        {"state": "returned", "answered_on": DUE, "due_again": DUE + 15 * DAY},
        {"state": "answered", "answered_on": DUE + DAY},
        {"state": "sent", "body": ""},
        {"state": "answered"},
        {"state": "sent", "due": DUE + DAY},
    ):
        raised(shop.house.office, "Sửa cầu", **{"due": DUE, "body": "Sở Y tế"} | more)
    return shop.house.clerk


def counts(visitor, address: str) -> list[int]:
    """Return a page's counts, having seen that each opens as many rows."""
    assert visitor.open(address).status_code == 200
    found = re.findall(r'class="count" href="([^"]+)"[^>]*data-count="(\d+)"', visitor.page)
    for link, count in dict.fromkeys(found):
        visitor.open(unescape(link))
        assert len(re.findall(r'name="row" value="\d+"', visitor.page)) == int(count), link
    return [int(count) for _, count in found]


def test_an_extension_explains_and_each_count_opens_its_list(shop, clerk):
    # Extended of the missed, then part and whole: tasks, recommendations; then petitions.
    assert counts(clerk, f"{KPI}?period=2025-1") == [1, 2, 1, 3, 1, 1, 2, 3, 2, 2, 4]
    # The year, its two quarters, the body with the most misses, and the other one.
    assert counts(clerk, f"{KPI}/tasks?period=2025") == [2, 4, 1, 3, 1, 1, 2, 3, 1, 1, 1, 1]
    assert counts(clerk, f"{KPI}/petitions?period=2025-1")[-2:] == [1, 1]
    shop.give(days=0)
    assert counts(clerk, KPI) == []
    assert "%</b>" not in clerk.page
    for address in ("/secrets", "/file?kind=exe"):
        assert clerk.open(KPI + address).status_code == 404
    assert clerk.open(f"{KPI}?period=x").status_code == 400


def test_the_files_hold_the_same_figures(clerk):
    from openpyxl import load_workbook

    book = load_workbook(io.BytesIO(clerk.open(f"{KPI}/file?kind=xlsx&period=2025-1").content))
    summary = [row[1:6] for row in book["Tổng hợp"].iter_rows(min_row=4, values_only=True)]
    assert summary[1] == (2, 3, "66,67\u00a0%", "≥ 85 %", "Chưa đạt")
    missed = [
        it[3:] for it in book["Nhiệm vụ không đúng hạn"].iter_rows(min_row=4, values_only=True)
    ]
    assert [(due > first, bool(done)) for first, due, done in missed] == [(0, 1), (1, 0)]
    stranger = book["Nhiệm vụ đúng hạn"]["A5"]
    assert (stranger.value, stranger.data_type) == ("=Sở <b>Lạ", "s")
    paper = read_pdf(clerk.open(f"{KPI}/file?kind=pdf&period=2025-1").content)
    assert all(it in paper for it in ("66,67", "=Sở <b>Lạ", "≥ 85"))


def test_a_target_holds_from_its_year_on_and_can_be_undone(shop):
    clerk, form = shop.house.clerk, f"{KPI}/petitions/target?period=2026"
    clerk.open(form)
    assert clerk.fill_in(form, percent="101").status_code == 400
    for percent in ("80", "95"):
        clerk.open(form)
        saved = clerk.follow(clerk.fill_in(form, percent=percent, basis="Nghị quyết 7"))
    for year, told in ((2025, "≥ 90 %"), (2027, "≥ 95 %. Căn cứ của mục tiêu: Nghị quyết 7")):
        clerk.open(f"{KPI}/petitions?period={year}")
        assert told in clerk.text()
    clerk.open(saved)
    assert "period=2026" in clerk.follow(clerk.send(f"{KPI}/petitions/target?undo"))
    assert shop.house.rows(targets, "year", "percent") == [(2026, 80)]
