"""A resolution from its publication to its annulment."""

from unittest.mock import ANY, Mock

import pytest

from office.decisions.record.life.tables import entered, links
from office.papers.outgoing.operations import annul
from office.public.publishing.resolutions import drafts
from office.public.publishing.resolutions.public import resolutions
from office.public.publishing.tables import editions
from tests.office.kit.files.sending import PDF
from tests.portal.outcomes import give, publish, read
from tests.portal.resolutions.resolutions_helpers import DAY, KEY, PAGE, issue

pytestmark = pytest.mark.slow


@pytest.mark.both_databases
def test_it_is_public_from_publication_to_annulment_and_never_if_closed(public, street):
    guest, paper = public.guest(), issue(street, "a", "Về <i>đê điều")
    issue(street, "b", "Kho đạn", closed=True)
    assert "Kho đạn" not in read(street.house.clerk, "/office/publishing?kind=resolutions")
    assert "Chưa có nghị quyết" in read(guest, "/resolutions")
    read(guest, f"{PAGE}/pdf", 404)
    publish(public, "resolutions", KEY)
    lists = ("/", "/resolutions", "/search?q=mua+lu")
    assert all("Về <i>đê điều" in read(guest, it) for it in (PAGE, *lists))
    assert guest.browser.get(f"{PAGE}/pdf").content == PDF
    assert 'name="DC.Description" content="Về &lt;i&gt;đê điều"' in guest.open(PAGE).text
    with street.change() as tx:
        annul(tx, paper, "Sai số")
    for path in (PAGE, f"{PAGE}?version=1", f"{PAGE}/pdf", "/resolutions/%00"):
        read(guest, path, 404)
    assert not any("đê điều" in read(guest, it) for it in lists)
    assert street.house.rows(editions, "title", "content") == [("", "")]


def test_figures_follow_the_office_and_words_wait_for_publication(public, street):
    guest = public.guest()
    issue(street, "a", "Về đê điều")
    first = give(public, "resolution:1:a:2", "Đắp kè")
    publish(public, "resolutions", KEY)
    second = give(public, "resolution:1:a:1", "Trồng tre", days=2)
    street.judge(street.report(first, text="Đã nghiệm thu, gọi 0912345678."))
    street.report(second, "partly_done", text="Chưa ai duyệt")
    page = read(guest, PAGE)
    assert "Xong 1 trong 2 nhiệm vụ" in page
    assert page.index("Điều 2.") < page.index("Đã làm, đúng hạn Đắp kè")
    assert not [it for it in ("Trồng tre", "nghiệm thu") if it in page]
    publish(public, "resolutions", KEY)
    street.pass_days(5)
    page = read(guest, PAGE)
    assert page.index("Quá hạn 3 ngày Trồng tre") < page.index("Điều 2.") < page.index("nghiệm thu")
    assert not [it for it in ("0912345678", "Chưa ai duyệt") if it in page]
    assert "Xong 1 trong 2 nhiệm vụ, 1 quá hạn" in read(guest, "/resolutions")
    assert "Xong 0 trong 1 nhiệm vụ" in read(guest, f"{PAGE}?version=1")


def test_only_the_tasks_that_are_shown_are_loaded(public, street, monkeypatch):
    for item in "ab":
        issue(street, item, "Về đê điều")
        give(public, f"resolution:1:{item}:1", f"Đắp kè {item}")
    publish(public, "resolutions", KEY)
    load = Mock(wraps=drafts.work_for)
    monkeypatch.setattr(drafts, "work_for", load)
    with street.house.office.connect() as connection:
        listed = resolutions(connection, street.house.now, tasks=False)
    assert [(it.key, it.tasks) for it in listed] == [(KEY, ())]
    load.assert_not_called()
    assert "Đắp kè a" in read(public.guest(), PAGE)
    load.assert_called_once_with(ANY, ["resolution:1:a:1"])


@pytest.mark.long
def test_force_follows_a_replacement_and_the_filters_count_it(public, street):
    guest, other = public.guest(), "07-2025-nq-hdnd"
    issue(street, "a", "Về đê điều")
    publish(public, "resolutions", KEY)
    with street.change() as tx:
        made = tx.insert(entered, title="Học phí", notation="07/2025/NQ-HĐND", day=DAY)
        tx.insert(links, resolution=f"n{made}", kind="replaces", notation="01/NQ-HĐND", year=2025)
    assert "Được thay thế bởi 07/2025/NQ-HĐND" in read(guest, PAGE)
    assert other not in guest.page
    publish(public, "resolutions", other)
    assert other in guest.open(PAGE).text
    assert "chưa có toàn văn" in read(guest, f"/resolutions/{other}")
    found = {
        "force=ended": 1,
        "force=ended&force=in_force&page=9": 2,
        "q=hoc+phi": 1,
        "q=nghi+quyet+hoc+phi": 1,
        f"q=so+0{KEY.split('-')[0]}": 1,
        f"q=nq{KEY.split('-')[0]}": 1,
    }
    for query, count in (found | {"q=hoc+phi&force=ended": 0, "force=%3Cb%3E": 0}).items():
        assert f"{count} văn bản trong 2" in read(guest, f"/resolutions?{query}")


def test_guidance_is_public_once_it_is_published(public, street):
    guest, clerk = public.guest(), street.house.clerk
    issue(street, "a", "Về đê điều")
    publish(public, "resolutions", KEY)
    clerk.fill_in(f"/office/publishing/wordings/{KEY}/guidance", papers="17/2026/QĐ-UBND <i>")
    assert "QĐ-UBND" not in read(guest, PAGE)
    publish(public, "resolutions", KEY)
    assert "Hướng dẫn17/2026/QĐ-UBND <i>" in read(guest, PAGE)
