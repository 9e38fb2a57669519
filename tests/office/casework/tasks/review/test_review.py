"""A source changes, and its tasks and public pages hear of it."""

from datetime import date

import pytest

from db.engine import write
from hub.meeting.questioning.promises import RewordPromise, WithdrawPromise
from office.casework.petitions import store as petitions
from office.casework.tasks import store
from office.casework.tasks.passages import Origin
from office.casework.tasks.reminders.reminders import REMINDERS
from office.casework.tasks.review.rules import closest
from office.casework.tasks.tables import tasks
from office.decisions.record.life.rules import LIFE
from office.decisions.record.life.tables import links
from office.public.publishing import editions
from office.public.publishing.promises import offers as promise_offers
from office.public.publishing.resolutions import public
from tests.hub.auth.hall import SON
from tests.office.casework.tasks.review import sources
from tests.office.casework.tasks.review.helpers import publish_resolutions
from tests.office.casework.tasks.review.sources import decide, give_all, marks, sweep
from tests.office.casework.tasks.workshop import DAY
from tests.office.oversight.supervision.helpers import (
    CONCLUSION,
    NOTICE,
    numbering,
    record,
    said,
    send,
)
from tests.office.papers.registers.desk import issue
from tests.portal.conclusions.helpers import publish

RETURN = "/office/incoming/1/return"
ANNUL = "/office/outgoing/1/annul"
TODO = "Căn cứ thay đổi, cần xem lại"


def chased(shop):
    with shop.house.office.connect() as connection:
        return connection.scalars(REMINDERS.items).all()


def test_new_words_are_matched_only_if_they_are_alike():
    assert closest("xây 45 căn nhà", ["mua thuốc", "xây 54 căn nhà"]) == 1
    assert closest("xây 45 căn nhà", ["mua thuốc"]) is None


@pytest.mark.both_databases
def test_a_returned_paper_suspends_its_task_until_it_is_kept(shop):
    clerk = shop.house.clerk
    give_all(shop, sources.incoming_paper(shop))
    assert (marks(shop), chased(shop)) == ([""], [1])
    assert "NV-0001" in said(clerk, RETURN)
    clerk.fill_in(RETURN, reason="Nhầm", dependents=None)
    assert (marks(shop), chased(shop)) == (["gone"], [])
    assert decide(shop, 1, "update").status_code == 400
    decide(shop, 1, "keep")
    sweep(shop)
    assert (marks(shop), chased(shop)) == ([""], [1])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("choice", "columns", "expected"),
    [
        ("keep", {"product": ""}, ("not_done", "")),
        ("withdraw", {"product": ""}, ("withdrawn", "")),
        (
            "withdraw",
            {"due": date(2020, 1, 1), "first_due": date(2020, 1, 1), "given_on": date(2019, 1, 1)},
            ("not_implemented", ""),
        ),
        ("withdraw", {"owner": "another"}, ("not_done", "gone")),
    ],
)
def test_the_form_of_a_source_decides_on_the_tasks_of_its_user(shop, choice, columns, expected):
    give_all(shop, sources.incoming_paper(shop))
    with shop.change() as tx:
        store.amend(tx, 1, **columns)
    send(shop.house.clerk, RETURN, reason="Nhầm", dependents=choice)
    assert shop.read(1, "status", "source_change") == expected


@pytest.mark.slow
def test_a_reissued_conclusion_proposes_its_new_figures(shop):
    clerk = shop.house.clerk
    sources.supervision(shop)
    houses = "Sở Xây dựng sửa {} căn nhà trong quý {} năm 2098."
    dropped = "Sở Y tế mua đủ thuốc trong 30 ngày."
    give_all(shop, sources.conclusion(shop, "01/KL-HĐND", houses.format(45, "II"), dropped))
    assert "NV-0002" in said(clerk, numbering(CONCLUSION, "unrecord"))
    clerk.fill_in(numbering(CONCLUSION, "unrecord"))
    assert marks(shop) == ["gone", "gone"]
    sources.conclusion(shop, "02/KL-HĐND", houses.format(54, "III"))
    assert (marks(shop), chased(shop)) == (["words", "dropped"], [1])
    for path in ("/office", "/office/tasks/new?subject=conclusion:1"):
        assert "2 nhiệm vụ cần xem lại" in said(clerk, path)
    assert decide(shop, 1, "update", source="outdated").status_code == 400
    clerk.follow(decide(shop, 1, "update"))
    assert shop.read(1, "amount", "first_due", "source_change") == (54, date(2098, 9, 30), "")
    assert "02/KL-HĐND" in shop.read(1, "source_title")[0]
    clerk.fill_in("/office/tasks/1/undo")
    decide(shop, 2, "withdraw", remark="Bỏ")
    assert marks(shop) == ["words", ""]
    decide(shop, 2, "reopen", remark="Nhầm")
    assert marks(shop) == ["words", "dropped"]


@pytest.mark.slow
def test_a_promise_is_corrected_and_taken_off_at_the_desk(shop):
    clerk = shop.house.clerk
    subject = sources.promise(shop)
    give_all(shop, subject)
    with shop.change() as tx:
        (draft,) = promise_offers.drafts(tx.connection)
        editions.publish(tx, "promises", draft.key, promise_offers.draft_of(draft))
    assert "Công khai lại" not in said(clerk, "/office")
    wording = {"text": "Sửa 30 trạm", "body": "Sở Y tế", "due": "2027-05-08", "reason": "Nhầm"}
    sources.at_the_desk(shop, RewordPromise(promise=draft.id, **wording))
    assert (marks(shop), chased(shop)) == (["lead"], [])
    assert TODO in said(clerk, "/office")
    assert "Công khai lại lời hứa" in clerk.text()
    decide(shop, 1, "update")
    assert shop.read(1, "title", "body", "first_due") == (
        "Sửa 30 trạm",
        "Sở Y tế",
        date(2027, 5, 8),
    )
    assert shop.notices(SON) == ["given"]
    assert TODO not in said(clerk, "/office")
    sources.at_the_desk(shop, WithdrawPromise(promise=draft.id, reason="Nhầm"))
    assert marks(shop) == ["gone"]


@pytest.mark.slow
def test_a_repeal_asks_first_and_shows_wherever_the_task_does(shop):
    clerk = shop.house.clerk
    give_all(shop, sources.resolution(shop))
    publish_resolutions(shop)
    path = f"{LIFE}/{sources.later_resolution(shop)}/relate"
    send(clerk, path, kind="annuls", notation="119/NQ-HĐND", year="2025")
    assert "NV-0001" in clerk.text()
    assert "Đang công khai" in clerk.text()
    assert (shop.house.rows(links, "id"), marks(shop)) == ([], [""])
    done = clerk.fill_in(path)
    for page in ("", "/1", "/board"):
        assert "Căn cứ đã bị bãi bỏ" in said(clerk, f"/office/tasks{page}")
    for page in ("?view=waiting", "/1"):
        assert "Căn cứ đã bị bãi bỏ" in said(shop.official(), f"/office/work{page}")
    with shop.house.office.connect() as connection:
        assert (
            public.resolutions(connection, shop.house.now)[0].tasks[0].source_change == "repealed"
        )
    shop.report(1, "partly_done")
    clerk.follow(done)
    clerk.fill_in(f"{LIFE}/acts?undo")
    assert marks(shop) == [""]


@pytest.mark.slow
def test_a_kept_task_is_marked_again_by_each_further_change(shop):
    give_all(shop, sources.resolution(shop))
    later = sources.later_resolution(shop)
    sources.relate(shop, later, "amends")
    assert marks(shop) == ["amended"]
    decide(shop, 1, "keep")
    sources.relate(shop, later, day=shop.today + 2 * DAY)
    assert (marks(shop), chased(shop)) == (["ending"], [1])
    decide(shop, 1, "keep")
    sweep(shop, days=1)
    assert marks(shop) == [""]
    sweep(shop, days=2)
    assert marks(shop) == ["repealed"]


@pytest.mark.slow
def test_a_new_number_leaves_todos_for_the_repeal_and_the_portal(shop):
    clerk = shop.house.clerk
    give_all(shop, sources.resolution(shop))
    publish_resolutions(shop)
    sources.relate(shop, sources.later_resolution(shop))
    assert "NV-0001" in said(clerk, ANNUL)
    clerk.fill_in(ANNUL, reason="Sai số")
    assert marks(shop) == ["gone"]
    sources.resolution(shop, "02/NQ-HĐND", day=date(2026, 1, 5))
    assert marks(shop) == ["name"]
    assert "Kiểm tra quan hệ của 130/NQ-HĐND với 119/NQ-HĐND" in said(clerk, "/office")
    assert "Công khai lại Nghị quyết 02/NQ-HĐND" in clerk.text()
    send(
        clerk,
        f"{LIFE}/n1/relate",
        kind="annuls",
        notation="02/NQ-HĐND",
        year="2026",
        dependents=None,
    )
    assert marks(shop) == ["repealed"]
    assert "Kiểm tra quan hệ" not in said(clerk, "/office")


@pytest.mark.slow
def test_a_corrected_number_is_to_be_published_again(shop):
    clerk = shop.house.clerk
    path = f"{LIFE}/{sources.later_resolution(shop, '58/NQ-HĐND')}/edit"
    publish_resolutions(shop)
    assert "bị gỡ ngay" in said(clerk, path)
    clerk.fill_in(path, notation="85/NQ-HĐND")
    assert "Công khai lại Nghị quyết 85/NQ-HĐND" in said(clerk, "/office")
    publish_resolutions(shop)
    assert "Công khai lại" not in said(clerk, "/office")


def test_a_task_without_a_source_does_not_depend_on_an_entered_paper(shop):
    shop.give()
    issue(shop.house.clerk, "Thư mời")
    assert "NV-0001" not in said(shop.house.clerk, ANNUL)


@pytest.mark.slow
def test_annulling_a_notice_warns_of_the_reports_that_end(shop):
    sources.supervision(shop)
    record(shop, NOTICE)
    shop.report(1)
    assert (
        said(shop.house.clerk, numbering(NOTICE, "unrecord")).count("nhiệm vụ này bị thu hồi") == 1
    )


@pytest.mark.slow
def test_tasks_of_an_earlier_release_are_judged_by_what_they_quote(shop):
    for _ in range(3):
        give_all(shop, sources.petition(shop))
    give_all(shop, sources.resolution(shop))
    assert "NV-0002" in said(shop.house.clerk, "/office/petitions/2/edit")
    shop.house.clerk.fill_in("/office/petitions/2/edit", text="Đề nghị xây cầu.")
    with shop.change() as tx:
        petitions.amend(tx, 3, state="split")
    assert marks(shop) == ["", "words", "gone", ""]
    with write(shop.house.office) as connection:
        connection.execute(tasks.update().values(source_seen="", source_change=""))
    sweep(shop)
    assert marks(shop) == ["", "words", "gone", ""]


@pytest.mark.slow
def test_a_task_that_the_form_did_not_name_is_only_marked(shop):
    subject = sources.incoming_paper(shop)
    give_all(shop, subject)
    shop.house.clerk.open(RETURN)
    shop.give(origin=Origin(source="document", subject=subject, source_title=""))
    shop.house.clerk.fill_in(RETURN, reason="Nhầm", dependents="withdraw")
    assert shop.house.rows(tasks, "status", "source_change") == [
        ("withdrawn", ""),
        ("not_done", "gone"),
    ]


@pytest.mark.slow
def test_a_reissued_conclusion_is_to_be_published_again(shop):
    clerk = shop.house.clerk
    page = "/office/publishing/editions/conclusions/1"
    sources.supervision(shop)
    sources.conclusion(shop, "01/KL-HĐND", "Sở Y tế mua thuốc.")
    publish(clerk, page)
    assert "Đang công khai" in said(clerk, numbering(CONCLUSION, "unrecord"))
    clerk.fill_in(numbering(CONCLUSION, "unrecord"))
    sources.conclusion(shop, "02/KL-HĐND", "Sở Y tế mua thuốc.")
    assert "Công khai lại kết luận giám sát 02/KL-HĐND" in said(clerk, "/office")
    publish(clerk, page)
    assert "Công khai lại" not in said(clerk, "/office")
