"""From the vote to the issued resolution, on a real hub with its worker."""

import io
import re
from datetime import timedelta
from itertools import chain, islice

import docx
import pytest
from sqlalchemy import func, select

from db.engine import write
from hub.auth.service import MINUTE
from hub.catalogue import text
from nghitruong.demo.screen import Refusal
from office.decisions.record.loader import account_in
from office.decisions.record.resolutions.adopted import adopted_in
from office.decisions.record.resolutions.sync import WATCH
from office.decisions.record.resolutions.tables import texts
from office.kit.changes import change
from office.kit.database.tables import changed_rows
from office.kit.files.content import read_stored_file, save_file, storage_key
from office.kit.files.store import open_store
from office.kit.jobs.tables import jobs
from office.papers.outgoing import operations
from office.sessions.documents.access import select_versions
from office.sessions.documents.pipeline import erase
from office.sessions.documents.tables import documents, recipients, renditions, versions
from tests.hub.auth.hall import THE_HUB
from tests.office.decisions.record.resolutions import council
from tests.office.decisions.record.resolutions.council import (
    LIST,
    act,
    found,
    page_of,
    settled,
    sheet,
    stages,
)
from tests.office.secretariat import ONE, read_pdf
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]
READY, SIGNING = "Ready to submit", "Waits for certification"
PAYING = "Ủy ban nhân dân cấp xã chi trả trong 15 ngày, với hộ nghèo trong 07 ngày."


def test_adopted_drafts_are_amended_edited_submitted_and_returned(office, papers, secretary):
    assert stages(secretary) == {
        "aid": "Points to settle: 1",
        "roads": READY,
        "staff": "No text yet",
        "budget": "Points to settle: 2",
        "fees": "Rejected",
        "closed": "No text yet",
    }
    assert "This draft was rejected" in settled(secretary, page_of("fees"))
    assert "Adopted resolutions to submit: 5" in settled(secretary, "/office")
    _amends(secretary)
    _describes(secretary)
    _keeps_others_out(office, secretary)
    _submits(papers, secretary)


def _submits(papers, secretary):
    settled(secretary)
    assert secretary.fill_in(LIST, item=["aid", "roads", "budget", "fees"]).status_code == 303
    assert [item for item, stage in stages(secretary).items() if stage == SIGNING] == [
        "aid",
        "roads",
    ]
    paper = council.paper_of(papers, "aid")
    assert (paper.series, paper.recipients) == ("normative", ["Chính phủ", "Lưu: VT"])
    pdf = b"".join(open_store(papers.settings).read(storage_key(paper.pdf)))
    printed = " ".join(read_pdf(pdf).split())
    assert all(words in printed for words in ("12.000.000", "07 ngày", "kỳ họp thứ 31 thông qua"))
    assert not any(words in printed for words in ("DỰ THẢO", "cây cảnh", "CHƯA KÝ"))
    settled(secretary, page_of("aid"))
    assert "?at=" not in secretary.page
    assert "locked" in act(secretary, "aid", "relate", act="undo", edit="1")
    with papers.change() as tx:
        operations.give_back(tx, paper.id, "Thiếu căn cứ")
    assert "Thiếu căn cứ" in settled(secretary, "/office")
    assert "Returned: Thiếu căn cứ" in settled(secretary, page_of("aid"))
    assert "Submit it unchanged" in secretary.text()
    assert council.submit(secretary, "aid") == SIGNING


def _amends(secretary):
    text = sheet(secretary, "aid")
    assert "12.000.000" in text["p11"]
    assert "p13" not in text
    assert text["p14"].startswith("2. Đối với ao")
    assert text["p8"].endswith("bão, lũ."), "a rejected amendment"
    [matter] = re.findall(r"\?at=p16&amp;matter=(\d+)", secretary.page)
    here = f"?at=p16&matter={matter}"
    assert "reason" in act(secretary, "aid", "edit", here, text=PAYING, reason=" ")
    assert PAYING in secretary.text(), "what was typed stays"
    assert "Nothing" in act(secretary, "aid", "edit", here)
    assert act(secretary, "aid", "edit", here, text=PAYING, seen="stale")
    assert not act(secretary, "aid", "edit", here, text=PAYING)
    assert not act(secretary, "aid", "edit", "?at=p16", text="<b>Số …</b> ngày …", reason="Thử")
    assert sheet(secretary, "aid")["p16"] == "<b>Số …</b> ngày …"
    assert stages(secretary)["aid"] == "Points to settle: 1"
    assert "later edit" in act(secretary, "aid", "undo", edit="1")
    assert not act(secretary, "aid", "undo", edit="2")
    assert stages(secretary)["aid"] == READY
    shown = settled(secretary, f"{page_of('aid')}/difference")
    assert "Differences from the draft: 3" in shown
    assert "<ins>12.000.000</ins>" in secretary.page
    assert "Theo kết quả biểu quyết" in shown
    assert not act(secretary, "budget", "confirm", reason="Khoản 1 đã ghi")
    assert "This issue was rejected" in settled(secretary, page_of("budget"))


def _describes(secretary):
    assert "before the first" in act(secretary, "aid", "details", expires="1/1/2020")
    assert "32/13" in act(secretary, "aid", "details", effective="32/13")
    assert "subject" in act(secretary, "aid", "details", title=" ")
    for _ in range(2):
        assert not act(secretary, "aid", "details", recipients="- Chính phủ;\nLưu: VT.", usual="1")
    assert not act(secretary, "roads", "details", series="normative", effective="5/1/2099")
    assert "Chính phủ; Lưu: VT" in settled(secretary, page_of("roads"))
    assert sheet(secretary, "roads")["enacted"].endswith("từ ngày 05 tháng 01 năm 2099./.")
    preview = secretary.browser.get(f"{page_of('aid')}/preview")
    assert "CHƯA KÝ CHỨNG THỰC" in read_pdf(preview.content)
    word = docx.Document(io.BytesIO(secretary.browser.get(f"{preview.url}?as=docx").content))
    assert PAYING in [one.text for one in word.paragraphs]


def _keeps_others_out(office, secretary):
    chair = office.visitor("A1")
    assert "12.000.000" in settled(chair, page_of("aid"))
    assert "?at=" not in chair.page
    token = re.search(r'name="token" value="(.*?)"', chair.page)[1]
    form = {"token": token, "ask": "0" * 32, "act": "undo", "edit": "1", "item": "aid"}
    for path in (page_of("aid"), LIST):
        answer = chair.browser.post(path, data=form, headers={"origin": chair.origin})
        assert answer.status_code == 400
    assert stages(secretary)["aid"] == READY


def test_issued_ones_are_filed_related_found_and_forgotten(office, papers, secretary):
    settled(secretary)
    assert council.give_text(secretary, "staff", " ").status_code == 400
    assert council.give_text(secretary, "staff", "Điều 1. Giao 2.140 biên chế.").status_code == 303
    assert not act(secretary, "staff", "details", effective="1/1/2098", expires="1/1/2099")
    assert council.submit(secretary, "roads") == council.submit(secretary, "staff") == SIGNING
    assert not _searched(secretary, "giao bien che")
    roads, staff = council.issue(papers, "roads"), council.issue(papers, "staff")
    _relates(secretary, roads, staff)
    assert staff.notation in _searched(secretary, "giao bien che")
    _is_filed(papers, roads)
    with pytest.raises(Refusal, match="resolution_signed"):
        council.annul(office, "Cả hai")
    council.annul_unchecked(office, "Cả hai")
    assert "Tell the chair" in settled(secretary)
    wait_until(lambda: "A vote on a submitted" in settled(secretary, "/office"), PATIENCE)
    _mark_secret(secretary, "staff")
    assert staff.notation not in _searched(secretary, "giao bien che")
    assert secretary.open("/office/library").status_code == 200
    assert roads.notation in secretary.text()
    assert staff.notation not in secretary.text()
    assert council.paper_of(papers, "staff")._asdict().items() >= {"pdf": None, "number": 2}.items()


def test_an_annulled_number_leaves_the_dossier_and_asks_to_be_submitted_again(papers, secretary):
    settled(secretary)
    assert council.submit(secretary, "roads") == SIGNING
    roads, filed = council.issue(papers, "roads"), select_versions(documents.c.kind == "resolution")
    wait_until(lambda: [one.state for one in found(papers, filed)] == ["issued"], PATIENCE)
    secretary.open(path := f"/office/outgoing/{roads.id}/annul")
    assert secretary.send(path, reason="Ký nhầm bản.").status_code == 303
    [version] = found(papers, filed)
    assert (version.state, "Ký nhầm bản" in version.withdrawn_because) == ("withdrawn", True)
    assert "Number annulled, to be submitted again" in settled(secretary)
    assert "Number annulled, submit again" in settled(secretary, "/office")
    assert council.submit(secretary, "roads") == SIGNING
    pdf = read_stored_file(papers.settings, council.paper_of(papers, "roads").pdf)
    assert f"thay cho bản đã phát hành với số {roads.notation}" in read_pdf(pdf)


def test_the_bodies_that_the_articles_bind_are_proposed_as_recipients(papers, secretary):
    settled(secretary)
    grounds, article = (
        "Căn cứ đề nghị của UBND xã Ưu Lộc;",
        "Điều 2. Giao UBND xã Phú Trầm thực hiện.",
    )
    council.give_text(secretary, "roads", f"{grounds}\n{council.SHORT}\n{article}")
    assert "recipients: UBND xã Phú Trầm." in settled(secretary, page_of("roads"))
    assert not act(secretary, "roads", "recipients")
    assert "not among the recipients" not in settled(secretary, page_of("roads"))
    assert "UBND xã Phú Trầm; Lưu" in secretary.text()


def _is_filed(papers, roads):
    filed = select_versions((documents.c.kind == "resolution") & (documents.c.item == "roads"))
    wait_until(lambda: [one.state for one in found(papers, filed)] == ["issued"], PATIENCE)
    [version] = found(papers, filed)
    assert (version.source, version.document_number) == (roads.pdf, "01/NQ-HĐND")
    assert found(papers, select(recipients.c.person).filter_by(document=version.document)) == [
        ("A4",)
    ]
    account = account_in(papers.settings, papers.office, 1)
    adopted = {one.item: one for one in adopted_in(papers.settings, papers.office, account)}
    assert list(adopted) == ["aid", "roads", "staff", "budget"]
    assert (adopted["roads"].official.number, adopted["roads"].official.mark) == (
        roads.notation,
        "",
    )


def _searched(visitor, words):
    return " ".join(re.findall(r'href="/office/library/\d.*?</a>', _search(visitor, words), re.S))


def _search(visitor, words):
    return re.sub("</?mark>", "", visitor.open(f"/office/search?q={words}").text)


def _relates(secretary, roads, staff):
    year = str(roads.year)
    assert "year" in act(secretary, "staff", "relate", notation="1/NQ-HĐND")
    assert "own number" in act(secretary, "staff", "relate", notation="2/NQ-HĐND", year=year)
    for kind, notation in (
        ("amends", "1/nq-hđnd"),
        ("replaces", "1/NQ-HĐND"),
        ("annuls", "7/2019/NQ-HĐND"),
    ):
        assert not act(secretary, "staff", "relate", kind=kind, notation=notation, year=year)
    _shows_effects(secretary, roads, staff)


def _shows_effects(secretary, roads, staff):
    def states(day, **more):
        secretary.browser.params = {"day": day, **more}
        secretary.open("/office/library")
        secretary.browser.params = {}
        return re.findall(r'class="st .*?<span>(.*?)</span>', secretary.page.partition("<main")[2])

    before = f"{roads.day - timedelta(days=2):%d/%m/%Y}"
    assert states(before) == ["Not yet in force", "Not yet in force"]
    assert states("31/12/2097") == ["Not yet in force", "In force"]
    assert states("1/1/2099") == ["In force", "Replaced"]
    assert states("2/1/2099", q="bien che") == ["Expired"]
    assert states("2/1/2099", state="replaced")[0] == "Replaced"
    path = re.search(r'href="(/office/library/\d+)', secretary.page)[1]
    assert f"Replaced by {staff.notation}" in settled(secretary, path)
    pdf = re.search(r'href="([^"]+/pdf)"', secretary.page)[1]
    assert "Trầm Hương" in read_pdf(secretary.browser.get(pdf).content)
    assert secretary.open(f"{path}?day=mai").status_code == 400
    assert not act(secretary, "staff", "unrelate")
    assert states("1/1/2099") == ["In force", "In force"]


def _mark_secret(visitor, item):
    path = f"{ONE}/documents/items/{item}/paper"
    visitor.open(path)
    assert visitor.send(path, act="mark").status_code == 303


def test_what_loses_its_vote_is_returned_and_a_secret_leaves_nothing(office, papers, secretary):
    assert not act(secretary, "aid", "confirm", reason="Đã có ở văn bản khác")
    assert council.submit(secretary, "aid") == council.submit(secretary, "roads") == SIGNING
    council.annul(office, "Cả hai")
    with write(papers.office) as connection:  # nobody opens a page: the job must notice
        connection.execute(jobs.update().filter_by(kind=WATCH.name, lease=None).values(due_at=0))
    wait_until(lambda: council.paper_of(papers, "roads").state == "returned", PATIENCE)
    assert "so the document is taken back" in settled(secretary)
    assert "roads" not in stages(secretary)
    aid, roads = (council.paper_of(papers, item) for item in ("aid", "roads"))
    assert aid.state == "signing"
    _mark_secret(secretary, "aid")
    assert council.paper_of(papers, "aid").state == "returned"
    [version] = found(papers, select_versions(documents.c.item == "roads"))
    erase(papers.office, papers.settings, version.rendition)
    kept = [
        open_store(papers.settings).root / storage_key(it) for it in (aid.pdf, aid.docx, roads.pdf)
    ]
    wait_until(lambda: not any(path.exists() for path in kept), PATIENCE)
    assert not re.search("hỗ trợ|Trầm Hương", str(found(papers, select(texts))))
    logged = select(changed_rows.c.after).filter_by(table_name="outgoing_paper")
    assert not re.search("hỗ trợ|ho tro|tên đường", str(found(papers, logged)))
    assert "aid" not in stages(secretary)


def test_the_draft_is_linked_only_for_those_who_can_open_it(office, papers, secretary):
    chair, link = office.visitor("A1"), "/office/documents/versions/"
    settled(chair, page_of("aid"))
    assert link in chair.page
    with write(papers.office) as connection:
        connection.execute(documents.update().values(to_all=False))
        connection.execute(versions.update().values(state="draft"))
    settled(chair, page_of("aid"))
    assert link not in chair.page


def test_another_draft_is_chosen_or_uploaded_and_nothing_is_applied_to_it(papers, secretary):
    word, source = docx.Document(), f"{page_of('aid')}/source"
    for line in council.DRAFT.splitlines()[5:]:
        word.add_paragraph(line.replace("Hộ gia đình", "Hợp tác xã"))
    word.save(content := io.BytesIO())
    digest = save_file(papers.office, papers.settings, content, 1)
    with write(papers.office) as connection:  # the last version came as a Word file
        last = connection.scalar(select(func.max(renditions.c.id)))
        connection.execute(renditions.update().filter_by(id=last).values(source=digest))
    settled(secretary)
    secretary.open(source)
    assert secretary.fill_in(f"{source}?from=version", reason="Bản Word").status_code == 303
    text = list(sheet(secretary, "aid").values())
    assert "Hợp tác xã có cây trồng bị thiệt hại do bão, lũ." in text
    assert "2. Đối với cây cảnh: hỗ trợ 2.000.000 đồng/ha." in text
    assert stages(secretary)["aid"] == "Points to settle: 4"  # three amendments and the other text
    pdf = secretary.browser.get(f"{page_of('roads')}/preview").content
    action = f"{page_of('staff')}/source?from=file"
    for name, sent, status in (("nq.exe", b"MZ", 400), ("nq.pdf", pdf, 303)):
        secretary.open(f"{page_of('staff')}/source")
        assert secretary.hand_in(action, name, sent, reason="Bản in").status_code == status
    assert "Điều 1. Đặt tên đường Trầm Hương." in sheet(secretary, "staff").values()
    noted = ("from printed pages" in settled(secretary, page_of(one)) for one in ("aid", "staff"))
    assert list(noted) == [False, True]


def test_an_issued_resolution_that_lost_its_vote_is_not_called_settled(office, papers):
    papers.change = lambda: change(papers.office, THE_HUB, office.hub.clock.now() - MINUTE)
    for item in ("roads", "staff"):
        council.draft(papers, item, council.SHORT)
    votes = (council.voted(council.TITLES[item], item) for item in ("roads", "staff"))
    office.opens(council.planned(), *islice(council.script(), 2), *chain(*votes))
    secretary, calm = office.visitor("S1"), text("en", "resolutions.none_needy")
    secretary.browser.cookies.set("nt-language", "en")
    assert stages(secretary) == {"roads": READY, "staff": READY}
    assert council.submit(secretary, "roads") == SIGNING
    council.issue(papers, "roads")
    assert calm in settled(secretary)
    council.annul_unchecked(office, council.TITLES["roads"])
    assert "The resolution has its number, but" in settled(secretary)
    assert calm not in secretary.text()
