"""The pages of petitions, signers and bodies without an account tell of a changed source."""

import pytest

from office.casework.petitions.tables import petitions
from office.casework.tasks.passages import Origin
from office.decisions.record.resolutions.tables import resolutions
from office.papers.outgoing.tables import outgoing
from tests.office.casework.tasks.doing.helpers import POWER, deliver, link_in, smtp
from tests.office.casework.tasks.review import sources
from tests.office.casework.tasks.review.sources import decide, give_all, marks
from tests.office.oversight.supervision.helpers import said, send

pytestmark = pytest.mark.slow

__all__ = ["smtp"]
PAST_THE_DEADLINE = 60 * 86_400
CHOICES = pytest.mark.parametrize(
    ("choice", "expected"),
    [
        ("later", ("not_done", "gone")),
        ("keep", ("not_done", "")),
        ("withdraw", ("not_implemented", "")),  # its deadline has passed
    ],
)


def test_a_link_shows_the_mark_until_the_clerk_decides(shop, smtp):
    origin = Origin(source="document", subject=sources.incoming_paper(shop), source_title="Số 1")
    shop.give(origin=origin, lead=POWER)
    smtp.start()
    link = link_in(deliver(shop, smtp)[0])
    guest = shop.house.guest()
    send(shop.house.clerk, "/office/incoming/1/return", reason="Nhầm")
    assert "đã bị hủy hoặc rút lại" in said(guest, link)
    assert "đang chờ quyết định" in guest.text()
    decide(shop, 1, "keep")
    assert "đã bị hủy hoặc rút lại" not in said(guest, link)
    assert "đang chờ quyết định" not in guest.text()


def test_the_signer_of_a_repeal_is_told_of_the_open_tasks(shop):
    clerk = shop.house.clerk
    give_all(shop, sources.resolution(shop))
    sources.resolution(shop, "130/NQ-HĐND", "repeal")
    with shop.change() as tx:
        tx.update(outgoing, 2, state="signing")
        # No session is held here, so the paper must be shown without its resolution's page.
        tx.update(resolutions, 2, submitted_on="earlier")
    sources.relate(shop, "2")
    assert marks(shop) == [""]
    assert "Nghị quyết 119/NQ-HĐND, còn 1 nhiệm vụ đang mở" in said(clerk, "/office/outgoing/2")
    with shop.change() as tx:
        tx.update(outgoing, 2, state="issued")
        tx.update(resolutions, 2, submitted_on="v")  # a repeal whose vote has changed is in doubt
    assert marks(shop) == ["repealed"]
    with shop.change() as tx:
        tx.update(resolutions, 2, submitted_on="earlier")
    assert clerk.open("/office/outgoing/2").status_code == 200
    assert "Khi ban hành, các nhiệm vụ" not in clerk.text()


@CHOICES
def test_a_merge_asks_before_it_writes(shop, choice, expected):
    shop.house.later(PAST_THE_DEADLINE)
    clerk = shop.house.clerk
    path = "/office/petitions/2/compare/1"
    sources.petition(shop)
    give_all(shop, sources.petition(shop))
    send(clerk, path, act="merged")
    assert "NV-0001" in clerk.text()
    assert shop.house.rows(petitions, "state") == [("received",)] * 2
    clerk.follow(clerk.fill_in(path, dependents=choice))
    assert shop.read(1, "status", "source_change") == expected
    clerk.follow(clerk.fill_in(f"{path}?undo"))
    assert shop.house.rows(petitions, "state") == [("received",)] * 2
    assert marks(shop) == [""]


@CHOICES
def test_a_split_names_the_tasks_in_its_form(shop, choice, expected):
    shop.house.later(PAST_THE_DEADLINE)
    clerk = shop.house.clerk
    path = "/office/petitions/1/split"
    give_all(shop, sources.petition(shop))
    assert "NV-0001" in said(clerk, path)
    clerk.fill_in(path, part=["Sửa mái.", "Sửa cổng."], dependents=choice, more="yes")
    clerk.follow(clerk.fill_in(path, part=["Sửa mái.", "Sửa cổng."]))
    assert shop.read(1, "status", "source_change") == expected


def test_triage_asks_only_if_the_body_changes(shop):
    clerk = shop.house.clerk
    fields = {"level": "province", "for_level": "province", "field": "Y tế"}
    for _ in range(2):
        give_all(shop, sources.petition(shop))
    assert send(clerk, "/office/petitions/1/triage", body="Sở Y tế", **fields).is_redirect
    path = "/office/petitions/2/triage"
    send(clerk, path, body="Sở Xây dựng", **fields)
    assert "NV-0002" in clerk.text()
    assert shop.house.rows(petitions, "body")[1] == ("Sở Y tế",)
    assert clerk.fill_in(path).is_redirect
    assert marks(shop) == ["", "lead"]
