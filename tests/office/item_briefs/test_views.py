"""A brief shows each reader only what they may open, and follows the papers."""

import asyncio
import re
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import date

import pypdfium2 as pdfium
import pytest
from playwright.sync_api import expect
from sqlalchemy import select

from db.engine import write
from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting
from office.documents.operations import mark_paper_item
from office.documents.pipeline.erasure import erase
from office.documents.rules import Kind
from office.documents.tables import openings, pages, versions
from office.item_briefs.extracts import PREPARE
from office.item_briefs.tables import extracts
from office.kit.database.tables import changed_rows
from office.kit.fingerprints import fingerprint_of
from office.ledger import tables as ledger
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.documents.dossiers.sittings import LIST, programme, work_off
from tests.office.documents.papers import papers_in
from tests.office.petitions.likeness.said import raised
from tests.pace import PATIENCE_MS

pytestmark = pytest.mark.slow

PREVIEW, OWN = f"{LIST}/briefs?item=3", "/my/briefs/1?item=3"
FIRST = ["Điều 1. Mức chi\n1. Hỗ trợ <b>lúa 10 triệu đồng.\n2. Hỗ trợ ngô 7 triệu đồng."]
SECOND = ["Điều 1. Mức chi\n1. Hỗ trợ <b>lúa 12 triệu đồng."]
APPRAISAL = ["I. NHẬN XÉT\n1. Đề nghị làm rõ nguồn vốn.\n2. Đề nghị bỏ khoản hỗ trợ ngô."]
CLOSING = (
    OpenSitting(sitting="B1"),
    StartItem(item="3"),
    DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"),
)


@pytest.fixture
def papers(office):
    office.opens(programme())
    with papers_in(office.hub.data) as made:
        yield made


@pytest.fixture
def delegate(office, papers):
    return office.visitor("A5", Door.SEAT)


@pytest.fixture
def clerk(office, papers):
    return office.visitor(CLERK)


def add(papers, texts, kind=Kind.DRAFT_RESOLUTION, **more):
    version = papers.add(texts, item="3", kind=kind, **more)
    work_off(papers, PREPARE)
    return version


def revise(papers, version, texts, **more):
    revised = papers.revise(version, texts, **more)
    work_off(papers, PREPARE)
    return revised


def parts(visitor, item="3"):
    brief = visitor.browser.get(f"/shelf/brief?session=1&item={item}&language=en").json()
    assert not brief["preparing"]
    return {part["name"]: part for part in brief["parts"]}


def texts(part):
    return ["".join(text for text, _ in line["pieces"]) for line in part["lines"]]


def send(clerk, **fields):
    clerk.open(PREVIEW)
    return clerk.fill_in(PREVIEW, **fields)


async def close_doors(office):
    async with office.hub.screen(CHAIR, Door.DESK) as desk:
        for command in CLOSING:
            await desk.ask(command)


def rendition_of(papers, version):
    with papers.office.connect() as connection:
        return connection.scalar(select(versions.c.rendition).filter_by(id=version))


def test_it_follows_new_versions_withdrawals_and_what_was_read(papers, delegate):
    first = add(papers, FIRST)
    assert parts(delegate)["decisions"]["notes"] == ["A selection: 2 of 2 clauses"]
    add(papers, APPRAISAL, Kind.VERIFICATION)
    assert list(parts(delegate)) == ["decisions", "appraisal"]
    second = revise(papers, first, SECOND)
    revise(papers, first, ["Điều 1. Chưa gửi: 99 triệu đồng."], issued=False)
    found = parts(delegate)
    assert texts(found["decisions"]) == ["Hỗ trợ <b>lúa 12 triệu đồng."]
    assert found["changes"]["title"] == "Changed since the appraisal"
    places = [(line["label"], line["version"]) for line in found["changes"]["lines"]]
    assert places == [("Changed · Article 1(1)", second), ("Removed · Article 1(2)", first)]
    with write(papers.office) as connection:
        connection.execute(openings.insert().values(version=first, person="A5"))
    assert parts(delegate)["changes"]["title"] == "Changed since version 1, which you opened"
    page = delegate.open(OWN).text
    assert "Hỗ trợ &lt;b&gt;lúa <b>12 triệu đồng</b>" in page
    assert f"version={second}&amp;page=1" in page
    papers.withdraw(first)
    assert "appraised another text" in texts(parts(delegate)["changes"])[0]
    assert "7 triệu" not in str(parts(delegate))
    papers.withdraw(second)
    assert list(parts(delegate)) == ["appraisal"]


def test_it_says_why_it_has_gone_back_to_an_earlier_version(papers, delegate):
    first = add(papers, FIRST)
    papers.withdraw(revise(papers, first, SECOND))
    assert parts(delegate)["decisions"]["notes"][1:] == ["Version 2 was withdrawn: Trang 2 mờ"]
    revise(papers, first, SECOND)
    assert parts(delegate)["decisions"]["notes"][1:] == []


def test_a_paper_for_others_is_quoted_only_to_them(office, papers, delegate, clerk):
    add(papers, FIRST, to=["A6"])
    assert clerk.open(f"{LIST}/briefs/pdf").status_code == 400  # nothing that all may read
    assert parts(delegate) == {}
    assert not re.search("triệu|bão, lũ", delegate.open(OWN).text)
    assert "decisions" in parts(office.visitor("A6", Door.SEAT))


def test_older_papers_are_prepared_on_request_and_a_scan_is_marked(papers, delegate):
    add(papers, FIRST)
    with write(papers.office) as connection:
        connection.execute(pages.update().values(scanned=True))
        connection.execute(extracts.delete())
    assert delegate.browser.get("/shelf/brief?session=1&item=3").json()["preparing"]
    work_off(papers, PREPARE)
    lines = parts(delegate)["decisions"]["lines"]
    assert [line["scanned"] for line in lines] == [True, True]
    assert {mark for line in lines for _, mark in line["pieces"]} == {""}


def test_the_librarys_warnings_stand_beside_the_clauses(papers, delegate):
    add(papers, ["Điều 1. Giao Sở Kế hoạch và Đầu tư chi 5 triệu đồng."])
    assert "Sở Kế hoạch và Đầu tư" in texts(parts(delegate)["warnings"])[0]


def test_the_booklet_is_offered_once_a_paper_is_issued(papers, clerk):
    booklet = f'href="{LIST}/briefs/pdf"'
    add(papers, FIRST, issued=False)
    assert booklet not in clerk.open(LIST).text
    add(papers, FIRST, kind=Kind.REPORT)
    assert booklet in clerk.open(LIST).text


def test_a_hidden_line_is_gone_from_page_and_booklet_until_it_is_shown(papers, delegate, clerk):
    def booklet():
        content = delegate.browser.get("/my/briefs/1/pdf").content
        with closing(pdfium.PdfDocument(content)) as pdf:
            return " ".join(page.get_textpage().get_text_range() for page in pdf)

    add(papers, FIRST)
    key = parts(delegate)["decisions"]["lines"][1]["key"]
    assert "ngô" in booklet()
    send(clerk, act="hide", line=key)
    assert parts(delegate)["decisions"]["notes"] == ["A selection: 1 of 2 clauses"]
    assert "ngô" not in booklet() + delegate.open(OWN).text
    assert "ngô" in clerk.open(PREVIEW).text
    send(clerk, act="show", line=key)
    assert len(parts(delegate)["decisions"]["lines"]) == 2
    send(clerk, act="hide", line="gone")
    assert "no longer in the brief" in clerk.refusal()


def test_a_point_is_unanswered_only_where_answers_are_recorded(papers, delegate, clerk):
    def asides():
        return [line["aside"] for line in parts(delegate)["appraisal"]["lines"]]

    add(papers, APPRAISAL, Kind.VERIFICATION)
    assert asides() == ["", ""]
    point = {"act": "answer", "line": parts(delegate)["appraisal"]["lines"][0]["key"]}
    send(clerk, **point, answer=" Từ  dự phòng ", seen=fingerprint_of(""))
    assert asides() == ["No answer recorded", "Từ dự phòng"]
    send(clerk, **point, answer="Từ vốn vay", seen=fingerprint_of(""))
    assert "just recorded “Từ dự phòng”" in clerk.refusal()
    response = add(papers, ["Tiếp thu tất cả."], Kind.RESPONSE)
    assert asides() == ["Từ dự phòng", ""]
    papers.withdraw(response)
    send(clerk, **point, answer="", seen=fingerprint_of("Từ dự phòng"))
    assert asides() == ["", ""]


def test_only_linked_petitions_and_what_the_ledger_confirms_appear(papers, delegate, clerk):
    sent = raised(papers.office, "Lúa ngập, gọi 0912345678", state="sent")
    raised(papers.office, "Chưa phân loại")
    day = {"session": 1, "day": date(2026, 7, 1)}
    with write(papers.office) as connection:
        for id, agreed in (("1:a", True), ("1:b", False)):
            promise = {"id": id, "body": "Sở Y tế", "text": f"Hứa {id}", **day}
            connection.execute(ledger.promises.insert().values(promise))
            link = {"spoken": id, "petition": sent, "resolution": "", "article": ""}
            connection.execute(ledger.links.insert().values(**link, agreed=agreed))
    assert parts(delegate) == {}
    for code, refusal in (("KN-0002", "not sent to a body"), ("9", "no petition “9”")):
        send(clerk, act="petition", code=code)
        assert refusal in clerk.refusal()
    send(clerk, act="petition", code=" kn 1")
    found = parts(delegate)
    assert texts(found["petitions"]) == ["Lúa ngập, gọi […]"]
    assert texts(found["promises"]) == ["Hứa 1:a"]
    send(clerk, act="unlink", link="1")
    assert parts(delegate) == {}


@pytest.mark.parametrize("how", ["file", "item"])
def test_a_state_secret_leaves_no_quotation_or_answer(office, papers, delegate, clerk, how):
    version = add(papers, APPRAISAL, Kind.VERIFICATION)
    key = parts(delegate)["appraisal"]["lines"][0]["key"]
    send(clerk, act="answer", line=key, answer="zzanswer", seen=fingerprint_of(""))
    if how == "file":
        erase(papers.office, papers.settings, rendition_of(papers, version))
    else:
        with papers.change() as tx:
            mark_paper_item(tx, 1, office.meeting(), "3")
    assert parts(delegate) == {}
    with papers.office.connect() as connection:
        assert connection.execute(select(extracts)).all() == []
        assert "zzanswer" not in str(connection.execute(select(changed_rows)).all())


def test_a_closed_sitting_withholds_its_items_brief(office):
    with papers_in(office.hub.data) as papers:
        add(papers, FIRST)
        papers.add(FIRST, item="2", kind=Kind.DRAFT_RESOLUTION)
        work_off(papers, PREPARE)
    delegate = office.opens(programme(), *((CHAIR, it) for it in CLOSING)).visitor("A5", Door.SEAT)
    assert (parts(delegate), list(parts(delegate, "2"))) == ({}, ["decisions"])
    assert not re.search("triệu|bão, lũ", delegate.open(OWN).text)


def test_a_negating_lead_in_stands_above_each_of_its_lines(papers, delegate):
    add(papers, ["Điều 1. Mức chi\n1. Không chi cho:\na) Xã có 5 tỷ đồng;\nb) Xã có 9 tỷ đồng."])
    leads = [line["lead"] for line in parts(delegate)["decisions"]["lines"]]
    assert leads == [["Mức chi", "Không chi cho:"], ["Không chi cho:"]]


@pytest.mark.parametrize("cause", ["secret", "closed sitting"])
def test_an_open_page_drops_its_quotations_without_a_reload(office, papers, chromium, cause):
    add(papers, FIRST)
    with chromium.new_context(base_url=office.hub.url) as context:
        cookies = office.hub.cookies("A5", Door.SEAT).items()
        context.add_cookies([{"name": k, "value": v, "url": office.hub.url} for k, v in cookies])
        page = context.new_page()
        # The paper is new, so the page is drawn once more as soon as it listens.
        with page.expect_request_finished(lambda request: request.resource_type == "fetch"):
            page.goto(OWN)
        expect(page.locator("main")).to_contain_text("10 triệu", timeout=PATIENCE_MS)
        if cause == "secret":
            with papers.change() as tx:
                mark_paper_item(tx, 1, office.meeting(), "3")
        else:
            with ThreadPoolExecutor() as pool:  # the browser's driver has this thread's loop
                pool.submit(asyncio.run, close_doors(office)).result()
        expect(page.locator("main")).not_to_contain_text("10 triệu", timeout=PATIENCE_MS)


def test_an_appraisal_of_several_matters_begins_with_this_item(papers, delegate):
    others = "".join(f"{n}. Đề nghị tuyển thêm {n} giáo viên.\n" for n in range(1, 16))
    report = [
        f"I. VỀ TÌNH HÌNH VĂN HÓA - XÃ HỘI\n{others}",
        f"II. VỀ DỰ THẢO NGHỊ QUYẾT HỖ TRỢ LƯU HỌC SINH\n{others}",
        "III. VỀ DỰ THẢO NGHỊ QUYẾT QUY ĐỊNH MỨC THU HỌC PHÍ\nĐề nghị làm rõ vùng.\n"
        "IV. KIẾN NGHỊ\nBan đề nghị Hội đồng nhân dân thông qua.",
    ]
    add(papers, FIRST, title="Nghị quyết quy định mức thu học phí trên địa bàn tỉnh")
    add(papers, report, Kind.VERIFICATION)
    part = parts(delegate)["appraisal"]
    assert texts(part)[: part["shown"]] == [
        "Đề nghị làm rõ vùng.",
        "Ban đề nghị Hội đồng nhân dân thông qua.",
    ]
