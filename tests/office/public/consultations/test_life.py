"""A consultation on a real hub, from the draft in the dossier to the adopted resolution."""

import io
import re

import pytest
from docx import Document
from sqlalchemy import select

from db.engine import write
from hub.auth.service import DAY, Door
from hub.clock import machine_time
from office.kit.files.content import save_file
from office.public.consultations import public, summary
from office.public.consultations.track import TRACK
from office.sessions.documents.pipeline.queue import RENDER
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import renditions, versions
from tests.office.decisions.record.archive.issued import issue_all
from tests.office.public.consultations.consulting import DRAFT, TITLE, Consulting
from tests.office.public.publishing.conftest import council
from tests.office.public.publishing.council import OPEN_ITEMS, soon
from tests.office.sessions.documents.dossiers.sittings import work_off

__all__ = ["council"]
pytestmark = pytest.mark.slow
NEW, ONE = "/office/consultations/new", "/office/consultations/1"


def test_a_clerk_previews_corrects_and_publishes_a_word_file(council):
    papers, clerk = council.papers, council.clerk
    drafted = {"kind": Kind.DRAFT_RESOLUTION, "title": TITLE}
    version = papers.add(["Trang in"], item="nq", issued=False, **drafted)
    papers.add(DRAFT, item="nq", to=["A5"], **drafted)
    papers.withdraw(papers.add(DRAFT, item="nq", **drafted))
    word, content = Document(), io.BytesIO()
    for line in (*DRAFT[0].splitlines(), "Liên hệ số 0912345678."):
        word.add_paragraph(line)
    word.paragraphs[2].add_run("£").font.name = "Symbol"
    word.paragraphs[3].add_run("!").font.name = "Webdings"
    word.save(content)
    source = save_file(papers.office, papers.settings, content, 0)
    commented = [{"key": "pipeline.removed_comments"}]
    with write(papers.office) as connection:
        own = select(versions.c.rendition).filter_by(id=version).scalar_subquery()
        connection.execute(
            renditions.update().filter_by(id=own).values(source=source, remarks=commented)
        )

    offered = re.search(r'name="version".*?</select>', clerk.open(NEW).text, re.S)[0]
    assert re.findall(r'value="(\d+)"', offered) == [str(version)]
    assert clerk.fill_in(NEW, version=str(version + 1)).status_code == 400
    assert clerk.fill_in(NEW, version=str(version), closes="1/1/2020").status_code == 400
    clerk.open(NEW)
    assert clerk.follow(clerk.fill_in(NEW, version=str(version))) == f"{ONE}/draft"
    assert council.reads("/drafts/1").status_code == 404
    assert clerk.fill_in(f"{ONE}/draft", act="publish").status_code == 400
    assert "<mark>0912345678</mark>" in clerk.page
    assert "read from printed pages" not in clerk.page

    clerk.open(f"{ONE}/draft/4")
    clerk.follow(clerk.fill_in(f"{ONE}/draft/4", text="Điều 3. Giao Sở Tài chính thực hiện."))
    assert clerk.fill_in(f"{ONE}/draft", act="publish").status_code == 400
    assert re.search(r"Article 2</a>: [^/]*nghìn. \[Ký hiệu", clerk.page)
    clerk.follow(clerk.fill_in(f"{ONE}/draft", act="publish", with_gaps="yes"))
    page = council.reads("/drafts/1").text
    assert "một triệu đồng.≤" in page
    assert "Giao Sở Tài chính" in page
    assert "0912345678" not in page
    assert "Góp ý: Điều 2" in page
    clerk.open(f"{ONE}/draft/4")
    assert clerk.fill_in(f"{ONE}/draft/4", text="Điều 3. Khác.").status_code == 400

    clerk.open(f"{ONE}/edit")
    clerk.follow(clerk.fill_in(f"{ONE}/edit", closes="31/12/2099"))
    assert "31/12/2099" in council.reads("/drafts").text
    clerk.follow(clerk.fill_in(f"{ONE}/draft", act="withdraw"))
    assert council.reads("/drafts/1").status_code == 404


def test_the_summary_reaches_portal_and_tablets(council):
    clerk, page = council.clerk, f"{ONE}/summary"
    it = Consulting(council.papers, machine_time() - 20 * DAY)
    said = "Tôi là Lê Thị Kín. " + "Một triệu là quá ít. " * 230
    named, _ = it.approved(said, answer="Tiếp thu ý kiến của bà Kín.", name="Lê Thị Kín")
    other, _ = it.approved("Cần nâng mức.", "3", answer="Như đã trả lời bà Lê Thị Kín.")
    late, _ = it.approved("Bỏ phí thẩm định.", "2")
    clerk.open(page)
    assert clerk.fill_in(page).status_code == 400
    assert "1 comment to answer" in clerk.refusal()
    clerk.open(ONE)
    answer = {"act": "answer", "verdict": "explained", "text": "Phí theo luật."}
    clerk.follow(clerk.fill_in(f"{ONE}?view=unanswered&page=1", chosen=[str(late)], **answer))
    assert council.reads("/drafts/1/summary.pdf").status_code == 404

    clerk.open(page)
    clerk.follow(clerk.fill_in(page))
    assert council.reads("/drafts/1/summary.pdf").content.startswith(b"%PDF")
    word = Document(io.BytesIO(council.reads("/drafts/1/summary.docx").content))
    rows = [[cell.text for cell in row.cells] for table in word.tables for row in table.rows]
    assert ["Điều 2", "Công dân", "(2) Bỏ phí thẩm định.", "Giải trình: Phí theo luật."] in rows
    assert "Kín" not in str(rows)
    work_off(council.papers, RENDER)
    work_off(council.papers, summary.ISSUE)
    shelf = council.office.visitor("A5", Door.SEAT).open("/shelf?session=1").text
    assert "Bản tổng hợp ý kiến" in shelf

    reminder = "publish the summary again"
    assert reminder not in clerk.open("/office").text
    clerk.open(f"{ONE}?view=answered")
    refusal = {"act": "reject", "reason": "Xúc phạm người khác", "chosen": [str(late)]}
    clerk.follow(clerk.fill_in(f"{ONE}?view=answered&page=1", **refusal))
    assert reminder in clerk.open("/office").text
    clerk.open(page)
    clerk.follow(clerk.fill_in(page))
    assert reminder not in clerk.open("/office").text

    it.now, submission = machine_time(), it.row(named).submission
    with it.change() as tx:
        kept = TRACK.erase(tx, council.papers.settings, submission)
    assert kept == ["submissions.erased_comment", "consultations.kept_in_summary"]
    assert it.row(other).answer_text == "Như đã trả lời bà […]."
    assert reminder in clerk.open("/office").text


def test_a_commenter_learns_what_became_of_the_article_once_that_is_published(council):
    it = Consulting(council.papers, machine_time() - 20 * DAY)
    _, code = it.approved("Một triệu là quá ít.", answer="Nâng lên hai triệu.")
    issue_all(council.office.hub.data)
    assert "thông qua" not in council.reads("/drafts/1/1").text

    council.publishes(council.previews(item=OPEN_ITEMS))
    assert "Toàn văn nghị quyết chưa được đăng" in council.reads("/drafts/1/1").text
    council.publishes_all("resolutions")
    clerk, pairing = council.clerk, f"{ONE}/pairing"
    assert "không còn trong nghị quyết" not in council.reads("/drafts/1").text
    assert "Điều 1 đã được sửa" not in council.reads(f"/look-up?code={code}").text
    assert pairing in clerk.open("/office").text
    assert re.findall(r'value="(\d)" selected', clerk.open(pairing).text) == ["1", "2"]
    chosen = {"became-1": "1", "became-2": "", "became-3": "2"}
    assert clerk.fill_in(pairing, **chosen | {"became-2": "9"}).status_code == 400
    clerk.follow(clerk.fill_in(pairing, **chosen | {"became-2": "1"}))
    assert "Điều 2 đã được sửa, nay là Điều 1" in council.reads("/drafts/1").text
    clerk.follow(clerk.fill_in(pairing, **chosen))
    assert pairing not in clerk.open("/office").text
    page = council.reads("/drafts/1").text
    assert "Điều 2 không còn trong nghị quyết" in page
    assert "Điều 3 được giữ nguyên nội dung, nay là Điều 2" in page
    assert re.search(r"một</del>.*hai</ins>", council.reads("/drafts/1/1").text)
    assert "Điều 1 đã được sửa" in council.reads(f"/look-up?code={code}").text
    with council.papers.office.connect() as connection:
        [listed] = public.consultations(connection, soon())
    assert [event.kind for event in listed.events] == ["opened", "adopted"]
