"""The figures add up, each opens its own rows, and the paper says the same."""

import io
import json
import re
from html import unescape

import pytest
from docx import Document
from openpyxl import load_workbook

from office.casework.letters.earlier_petitions import erase_secret_petition
from office.casework.petitions import store
from office.casework.petitions.report.figures import DIMENSIONS, Figures
from office.casework.petitions.report.tables import wordings
from office.kit.files.content import read_stored_file
from office.kit.jobs import JobKind
from office.kit.jobs.tables import jobs
from office.kit.notices.tables import notice
from office.papers.outgoing.tables import outgoing, signers
from office.papers.paperwork.drafts import FACTS_HERE, say
from office.papers.paperwork.tables import texts
from office.public.citizen_inbox.matters import Matter
from office.public.citizen_inbox.mentions import Mask, mask_matter
from office.text.official.files import read_blocks
from office.text.privacy.redaction import Writer
from tests.hub.auth.hall import CLERK
from tests.nghitruong.cli.typed import asked, done, stopped
from tests.office.casework.petitions.evaluation.province import DAY, Province
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.papers.paperwork.in_word import answer
from tests.office.papers.paperwork.issuing import issue_paper
from tests.office.text.official.papers import pages_of

REPORT, ROUND, QUERY = "/office/petitions/report", "Kỳ 3", "round=K%E1%BB%B3+3"
SAID = (
    "Kính gửi kỳ họp.",
    "tiếp nhận 8 ý kiến",
    "tách 1 ý kiến thành 2 kiến nghị",
    "4/7 kiến nghị được trả lời",
    "- Sở Xây dựng: 1 kiến nghị, trong đó 1 kiến nghị quá hạn.",
    "- Đã giải quyết xong: 2/7",
    "Chưa xong theo cử tri (",
    "IV. KIẾN NGHỊ",
)


@pytest.fixture
def province(backoffice):
    it = Province(backoffice)
    own = {"round": ROUND, "field": "Y tế", "level": "province"}
    resolved, unanswered = own | {"state": "evaluated", "result": "resolved"}, {"answered_on": None}
    lead = it.petition(**resolved, confirmation="not_done")
    it.petition("Tân Hòa", district="Huyện Phong Trầm", **resolved, due=it.today - 9 * DAY)
    it.petition("Tân Hòa", district="Huyện Nam Hòa", **own | {"field": "=1+1"})
    it.petition("bản Lạ", "Sở Xây dựng", **own, **unanswered, state="sent", due=it.today - DAY)
    it.petition(**own, state="merged", merged_into=lead)
    it.petition(**own, state="moved")
    whole = it.petition(**own, state="split")
    for _ in range(2):
        it.petition("", "", round=ROUND, state="received", parent=whole, **unanswered)
    it.petition(round="Kỳ 2", received=it.today - 200 * DAY)
    it.petition()
    return it


@pytest.mark.both_databases
def test_rows_add_up_and_a_commune_takes_in_its_forerunners(province):
    with province.house.office.connect() as connection:
        figures = Figures(connection, ROUND, province.today, "vi")
        assert figures.summary() == {
            "received": 7,
            "merged": 1,
            "split": 1,
            "parts": 2,
            "moved": 1,
            "total": 6,
            "answered": 3,
            "on_time": 2,
            "late": 1,
            "owed": 1,
            "overdue": 1,
            "unsent": 2,
            "resolved": 2,
            "confirmed": 0,
            "denied": 1,
        }
        places = [(it.label, it.total) for it in figures.by("place")]
        assert places == [("Xã Ưu Lộc", 2), ("bản Lạ", 1), ("Xã Khe Sến", 1), ("Chưa xác định", 2)]
        assert {sum(it.total for it in figures.by(by)) for by in DIMENSIONS} == {6}


@pytest.mark.slow
def test_each_number_opens_a_list_of_as_many(province):
    clerk, links = province.house.clerk, set()
    assert "bằng 33,33" in clerk.open(REPORT).text
    for query in ("by=place", "by=round&round=*", "by=level"):
        page = clerk.open(f"{REPORT}?{query}").text
        counted = (
            page if query == "by=place" else page[page.index("<tbody>") : page.index("</tbody>")]
        )
        links |= set(re.findall(r'href="([^"]+)"[^>]*data-count="(\d+)"', counted))
    assert len(links) > 30
    for link, count in links:
        assert len(set(re.findall(r"KN-\d+", clerk.open(unescape(link)).text))) == int(count), link
    assert "Không có kiến nghị nào thuộc" in clerk.open(f"{REPORT}?round=9").text


def open_report(clerk) -> str:
    """Follow the button on the page of the figures, and return the report's page."""
    [path] = re.findall(r'class="key gold" href="([^"]+)"', clerk.open(f"{REPORT}?{QUERY}").text)
    assert clerk.open(path).status_code == 200
    return path


def subject_at(path: str) -> str:
    return ":".join(path.split("/")[-2:])


@pytest.mark.slow
def test_the_paper_has_the_office_s_words_and_is_submitted_once(province):
    house, clerk = province.house, province.house.clerk
    with province.change() as tx:  # as release 0.3 kept them
        passages = {"opening": "Kính gửi kỳ họp.", "proposals": "Giải quyết sớm.", "assessment": ""}
        tx.insert(wordings, round=ROUND, recipients="Đại biểu", **passages)
    submit = f"{(path := open_report(clerk))}/submit"
    assert "Cần cho biết người ký" in clerk.fill_in(submit).text
    province.petition(round=ROUND)
    assert "vừa thay đổi" in clerk.fill_in(submit, signer="Lê An").text
    page = clerk.page
    clerk.fill_in(submit, signer="Lê An")
    clerk.page = page
    clerk.fill_in(submit, signer="Lê Bình")

    ((series, docx, pdf),) = house.rows(outgoing, "series", "docx", "pdf")
    assert (series, house.rows(signers, "name")) == ("report", [("Lê An",)])
    blocks = read_blocks(read_stored_file(house.doors.settings, docx))
    said = "\n".join(getattr(block, "text", "") for block in blocks)
    assert [words for words in SAID if words not in said] == []
    assert "Xã Khe Sến" in " ".join(pages_of(read_stored_file(house.doors.settings, pdf)))
    province.petition(round=ROUND)
    assert clerk.follow(clerk.open("/office/outgoing/1")) == path == open_report(clerk)
    assert "tiếp nhận 8 ý kiến" in clerk.text()
    assert say("paperwork.outdated_unissued") not in clerk.text()
    assert province.visitor("ban").open(path).status_code == 404


@pytest.mark.slow
def test_the_next_report_on_a_round_starts_from_the_issued_one(province):
    house, clerk = province.house, province.house.clerk
    clerk.open(editor := f"{(first := open_report(clerk))}/text")
    clerk.fill_in(editor, text=f"Lời mở riêng.\n{FACTS_HERE}", recipients="Sở Y tế\nLưu: VT")
    issue_paper(house, subject_at(first))
    province.petition(round=ROUND)
    second = open_report(clerk)
    assert second != first
    assert "Lời mở riêng. Số liệu tính đến" in clerk.text()
    assert "tiếp nhận 8 ý kiến" in clerk.text()
    edition = issue_paper(house, subject_at(second))
    assert (edition.notation, edition.recipients) == ("02/BC-HĐND", ("Sở Y tế", "Lưu: VT"))
    assert clerk.open(f"{second}9").status_code == 404


@pytest.mark.slow
def test_a_job_that_release_0_3_queued_asks_to_submit_again(province):
    house = province.house
    with province.change() as tx:
        args = {"paper": {"round": ROUND, "council": "", "seen": "old", "now": 1}, "mark": ""}
        enqueue_stored(tx.connection, JobKind("report.submitting", print), args, owner=CLERK)
    house.work()
    assert house.rows(outgoing, "id") == []
    assert house.rows(notice, "person") == [(CLERK,)]
    assert "report.submit_again" in str(house.rows(jobs, "outcome"))


@pytest.mark.slow
@pytest.mark.parametrize("what", ["text", "sender"])
def test_an_erasure_reaches_the_quotes_that_a_report_keeps(province, what):
    house, clerk = province.house, province.house.clerk
    with province.change() as tx:
        store.amend(tx, 1, text="Ông Trương Đình Khuê ở thôn Đông\nxin sửa cầu treo đã mục ván.")
    path = open_report(clerk)
    edited = docx_with(clerk.open(f"{path}/file?as=docx").content, "mục ván", "mục hết ván")
    clerk.open(path)
    clerk.hand_in(f"{path}/word", "bao-cao.docx", edited)
    clerk.follow(clerk.fill_in(f"{path}/word"))
    clerk.follow(answer(clerk, path, "keep", "record"))
    issue_paper(house, subject_at(path))
    clerk.open(path)
    clerk.follow(clerk.fill_in(f"{path}/correct"))
    assert str(house.rows(texts, "submitted_facts", "upload")).count("Khuê") >= 3
    with province.change() as tx:
        store.amend(tx, 1, text="Xin làm đường.")
        if what == "text":
            erase_secret_petition(tx, 1)
        else:
            mask = Mask([Writer(name="Trương Đình Khuê")])
            mask_matter(tx, house.doors.settings, Matter({1}, set(), set(), set()), mask)
    kept = str(house.rows(texts, "submitted_facts", "upload"))
    assert "Khuê" not in kept
    assert kept.count("cầu treo") == (0 if what == "text" else 3)
    assert kept.count("TIẾP NHẬN, PHÂN LOẠI") >= 3


def docx_with(content: bytes, old: str, new: str) -> bytes:
    document, result = Document(io.BytesIO(content)), io.BytesIO()
    [paragraph] = (it for it in document.paragraphs if old in it.text)
    paragraph.text = paragraph.text.replace(old, new)
    document.save(result)
    return result.getvalue()


@pytest.mark.slow
def test_the_files_hold_the_figures_and_no_formula(province):
    member = province.visitor("ban")
    book = load_workbook(io.BytesIO(member.open(f"{REPORT}/file?kind=xlsx").content))
    rows = list(book["Theo lĩnh vực"].iter_rows(min_row=4))
    assert [cell.value for cell in rows[-1]] == ["Cộng", 6, 2, 0, 0, 0, 0, 4]
    assert (rows[1][0].value, rows[1][0].data_type) == ("=1+1", "s")
    assert member.open(f"{REPORT}/file?kind=pdf&round=*").content.startswith(b"%PDF")
    assert member.open(f"{REPORT}/file?kind=exe").status_code >= 400


def test_the_command_s_shares_add_up(tmp_path):
    file, data = tmp_path / "kn.csv", ("--data", tmp_path / "data")
    assert "data" in stopped(asked("petitions", "report", *data))
    file.write_text(
        "Kỳ họp,Ngày nhận,Nội dung,Lĩnh vực,Cơ quan giải quyết,Trạng thái\n"
        "Kỳ họp thứ 3,2/3/2026,Đề nghị cử bác sĩ.,Y tế,Sở Y tế,Đã giải quyết\n"
        "Kỳ họp thứ 4,2/6/2026,Đề nghị sửa cầu treo.,,,\n",
        "utf-8",
    )
    asked("petitions", "import", file, *data)
    counted = json.loads(done(asked("petitions", "report", "--json", *data)))
    assert counted.pop("total") == 2
    assert list(counted) == ["by_field", "by_level", "by_committee", "by_body", "by_result"]
    assert {sum(one.values()) for one in counted.values()} == {2}
    assert counted["by_result"] == {"Đã giải quyết xong": 1, "Chưa có kết quả": 1}
    told = done(asked("petitions", "report", "--round", "ky hop thu 3", *data))
    assert re.search(r"1 +100,00.% +Resolved", told)
    assert "Kỳ họp thứ 4" in stopped(asked("petitions", "report", "--round", "9", *data))


def test_nothing_owed_speaks_of_one_round_and_not_of_unsent_petitions(province):
    clerk, path, settled = province.house.clerk, f"{REPORT}?round=K%E1%BB%B3+2", "còn nợ trả lời"
    assert settled not in clerk.open(f"{REPORT}?{QUERY}").text
    assert f"{settled} các kiến nghị này" in clerk.open(path).text
    province.petition("", "", round="Kỳ 2", state="received", answered_on=None)
    assert settled not in clerk.open(path).text
    assert "1 kiến nghị chưa chuyển đến cơ quan nào" in clerk.text()
