"""From a filed draft to the delegates and back, through the pages of a real hub."""

import re

import pytest
from sqlalchemy import select

from hub.auth.service import Door
from hub.catalogue import text
from office.kit.files.tables import files
from office.sessions.documents.operations import Facts, add_document, move
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import documents, pages
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.dossiers.sittings import (
    LIST,
    PAGE,
    gold,
    on_tablet,
    programme,
    rows,
    shelf,
    states,
)
from tests.office.sessions.documents.papers import Papers

pytestmark = pytest.mark.slow

ACTS, ISSUE = f"{LIST}/acts", f"{LIST}/issue"


def test_a_clerk_submits_the_chair_approves_and_the_log_names_each(
    office: Secretariat, papers: Papers
) -> None:
    draft = papers.add(PAGE, issued=False, item="3", kind=Kind.DRAFT_RESOLUTION)
    clerk, chair = office.opens(programme()).visitor("C1"), office.visitor("A1")
    assert (rows(chair), rows(clerk)) == ([], [draft])
    assert clerk.fill_in(ACTS, act="approve", row=str(draft)).status_code == 400
    clerk.open(LIST)
    clerk.follow(clerk.send(f"{ACTS}?submit"))
    assert "Submitted for approval: 1." in clerk.text()
    assert "Documents awaiting approval: 1" in chair.open("/office/notices").text
    assert "Documents awaiting approval: 1" in office.visitor("S1").open("/office").text
    assert chair.browser.get(f"/shelf/versions/{draft}/pages/1").status_code == 200
    assert office.visitor("A1", Door.SEAT).open(f"/shelf/versions/{draft}").status_code == 404
    chair.open(f"/office/documents/versions/{draft}")
    chair.follow(chair.send(f"{ACTS}?approve"))
    clerk.open(f"{LIST}/items/3")
    clerk.open(gold(clerk))
    for _ in range(2):  # sent twice
        answer = clerk.fill_in(ISSUE)
    clerk.follow(answer)
    assert "Issued: 1." in clerk.text()
    for deed in ("Lê Văn Thư submitted:", "A1 approved:", "Lê Văn Thư issued:"):
        assert deed in clerk.text()


def test_a_returned_draft_says_why_and_can_be_submitted_again_or_deleted(
    office: Secretariat, papers: Papers
) -> None:
    good, poor = (papers.add(PAGE, issued=False, item="3") for _ in range(2))
    with papers.change() as tx:
        move(tx, good, State.SUBMITTED)
        move(tx, poor, State.SUBMITTED)
    clerk, chair = office.opens(programme()).visitor("C1"), office.visitor("A1")
    chair.open(back := f"{LIST}/versions/{poor}/return")
    assert chair.send(back, reason=" ").status_code == 400
    chair.follow(chair.send(back, reason="Thiếu <b>bảng</b> 2"))
    chair.follow(chair.send(f"{ACTS}?approve", versions=f"{good},{poor}"))
    assert "Approved: 1. Left alone because they are at another step: 1." in chair.text()
    assert rows(clerk, "?view=trouble") == [poor]
    assert "Returned: Thiếu &lt;b&gt;bảng" in clerk.page
    assert clerk.open("/office/notices").text.count("was returned for correction") == 1
    clerk.open(f"{LIST}/items/3")
    clerk.follow(clerk.send(f"{ACTS}?submit"))
    assert (states(papers), "A1 returned:" in clerk.text()) == (["approved", "submitted"], True)
    for at, typed in ((back, {"reason": "Nhầm"}), (f"{LIST}/versions/{poor}/delete", {})):
        clerk.open(at)
        clerk.follow(clerk.send(at, **typed))
    assert states(papers) == ["approved"]
    # Nobody is told of what they did themselves.
    assert clerk.open("/office/notices").text.count("was returned for correction") == 1


def test_a_lone_clerk_issues_all_at_once_and_nothing_widens_by_a_slip(
    office: Secretariat, papers: Papers
) -> None:
    own = papers.add(PAGE, to=["A2"])
    revised, plain = papers.revise(own, PAGE, issued=False), papers.add(PAGE, issued=False)
    elsewhere = papers.add(PAGE, issued=False, session=7)
    clerk, delegate = office.opens(programme()).visitor("C1"), office.visitor("A5", Door.SEAT)
    clerk.open(LIST)
    clerk.follow(clerk.fill_in(ACTS, act="issue", row=[str(revised), str(plain), str(elsewhere)]))
    assert clerk.fill_in(ISSUE).status_code == 400
    assert "not approved" in clerk.refusal()
    clerk.follow(clerk.fill_in(ISSUE, vouched="on", offline="never"))
    assert states(papers) == ["issued", "issued", "issued", "draft"]
    assert on_tablet(delegate) == [plain]
    assert shelf(delegate)["documents"][0]["offline"] == "never"


def test_the_recipients_become_a_group_and_a_guest(office: Secretariat, papers: Papers) -> None:
    plain = papers.add(PAGE)
    clerk, delegate = office.opens(programme()).visitor("C1"), office.visitor("A5", Door.SEAT)
    clerk.open(f"{ISSUE}?versions={plain}")
    assert clerk.fill_in(ISSUE, to="named", person="T1").status_code == 400
    colleague = office.visitor("S1")
    colleague.open(f"{ISSUE}?versions={plain}&back=-")
    colleague.follow(colleague.fill_in(ISSUE, to="named", group="G1", person="I1"))
    assert "Trần Thị Thư chose the recipients" in colleague.text()
    assert clerk.fill_in(ISSUE, to="all").status_code == 400  # filled in before that
    readers = [on_tablet(office.visitor(who, Door.SEAT)) for who in ("A9", "I1")]
    assert (readers, on_tablet(delegate)) == ([[plain], [plain]], [])
    for odd in ("", "x", "999", ",".join(map(str, range(1, 600)))):
        assert clerk.open(f"{ISSUE}?versions={odd}").status_code == 400


def test_a_withdrawal_tells_its_readers_why_and_a_deleted_draft_leaves_nothing(
    office: Secretariat, papers: Papers
) -> None:
    first = papers.add(PAGE, to=["A5"])
    second, draft = papers.revise(first, PAGE), papers.add(["Bản nháp"], issued=False, to=["A5"])
    clerk, delegate = office.opens(programme()).visitor("C1"), office.visitor("A5", Door.SEAT)
    assert clerk.open(f"{LIST}/versions/{second}/delete").status_code == 400
    clerk.open(at := f"{LIST}/versions/{second}/withdraw")
    for unfit in ("", "x" * 501):
        assert clerk.send(at, reason=unfit).status_code == 400
    clerk.follow(clerk.send(at, reason="Trang 2 mờ", every="on"))
    assert shelf(delegate)["withdrawn"] == {str(first): "Trang 2 mờ", str(second): "Trang 2 mờ"}
    assert (on_tablet(delegate), shelf(office.visitor("A6", Door.SEAT))["withdrawn"]) == ([], {})

    clerk.open(at := f"{LIST}/versions/{draft}/delete")
    clerk.follow(clerk.send(at))
    with papers.office.connect() as connection:
        assert connection.scalars(select(documents.c.id)).all() == [papers.documents[first]]
        assert set(connection.scalars(select(pages.c.text))) == set(PAGE)
        assert len(connection.execute(select(files)).all()) == 2  # the other's file and picture


def test_the_list_loses_no_document_and_says_what_is_missing(
    office: Secretariat, papers: Papers
) -> None:
    stray = papers.add(PAGE, item="gone", title="Đề án cũ", issued=False)
    annex = papers.add(PAGE, item="3", kind=Kind.ANNEX, number="12/PL-UBND")
    report = papers.add(PAGE, item="2", kind=Kind.REPORT, title="Kinh tế")
    clerk = office.opens(programme()).visitor("C1")
    assert rows(clerk) == [report, annex, stray]
    assert re.findall(r"No ([a-z ]+) yet", clerk.page) == ["draft resolution", "submission"]
    assert "/acts?submit" not in clerk.page  # it is not sent on by a slip
    assert rows(clerk, "?q=12/pl") == rows(clerk, "?kind=annex&view=nonsense") == [annex]
    assert rows(clerk, "?q=kinh+te&view=stray") == []
    assert "has left the agenda: 1" in clerk.open("/office").text

    clerk.open(f"{LIST}/items/gone")
    clerk.send(f"{ACTS}?move")
    moving = clerk.page
    assert clerk.send(ACTS, item="gone").status_code == 400
    clerk.page = moving
    clerk.follow(clerk.send(ACTS, item="4"))
    assert clerk.open(f"{LIST}/items/gone").status_code == 404


def test_facts_and_item_are_corrected_and_the_history_shows_how(
    office: Secretariat, papers: Papers
) -> None:
    stray = papers.add(PAGE, item="gone", title="Đề án cũ")
    clerk = office.opens(programme()).visitor("C1")
    clerk.open(at := f"{LIST}/versions/{stray}/edit")
    for wrong in ({"day": "31/11/2026"}, {"item": "99"}, {"title": ""}):
        assert clerk.fill_in(at, **wrong).status_code == 400
        clerk.open(at)
    clerk.follow(clerk.fill_in(at, title="Đề án mới", day="12/11/2026", item="-"))
    assert "Đề án cũ → Đề án mới" in clerk.text()
    assert "edited the facts, changed the item" in clerk.text()
    assert (rows(clerk), rows(clerk, "?view=stray")) == ([stray], [])


@pytest.mark.long
def test_a_hundred_files_go_out_with_one_form(office: Secretariat, papers: Papers) -> None:
    rendition = papers.rendition(PAGE)
    with papers.change() as tx:
        for number in range(100):
            add_document(tx, Facts(session=1, title=f"Báo cáo {number}", item="2"), rendition)
    secretary = office.opens(programme()).visitor("S1")
    secretary.open(LIST)
    secretary.open(gold(secretary))
    secretary.follow(secretary.fill_in(ISSUE))
    assert len(on_tablet(office.visitor("A5", Door.SEAT))) == 100


def test_what_waits_is_counted_by_each_documents_newest_version(
    office: Secretariat, papers: Papers
) -> None:
    papers.revise(papers.add(PAGE, item="3"), PAGE, issued=False)
    papers.revise(papers.add(PAGE, item="3", issued=False), PAGE)
    papers.add(PAGE, issued=False, session=7)
    clerk = office.opens(programme()).visitor("C1")
    clerk.open("/office")
    assert text("en", "dossiers.todo_unsent", count=1) in clerk.text()


def test_a_dossier_does_not_repeat_its_items_title(office: Secretariat, papers: Papers) -> None:
    for title in ("thảo luận", "Phân kỳ vốn"):
        papers.add(PAGE, item="2", title=title)
    page = office.opens().visitor("C1").open(f"{LIST}/items/2").text
    assert re.findall('<span class="two-lines">(.*?)</span>', page) == ["Phân kỳ vốn"]
