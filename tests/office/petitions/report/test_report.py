"""The figures add up, each opens its own rows, and the paper says the same."""

import io
import json
import re
from html import unescape

import pytest
from openpyxl import load_workbook

from hub.meeting.people import Person, Role
from hub.meeting.state.meeting import Meeting
from office.kit.files.content import read_stored_file
from office.official.files import read_blocks
from office.outgoing.tables import outgoing, signers
from office.petitions.report.figures import DIMENSIONS, Figures
from office.petitions.report.submission import signers_in
from tests.nghitruong.cli.typed import asked, done, stopped
from tests.office.official.papers import pages_of
from tests.office.petitions.evaluation.province import DAY, Province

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
    assert "bằng 33,33" in clerk.open(clerk.follow(clerk.open(f"{REPORT}s"))).text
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


@pytest.mark.slow
def test_the_paper_has_the_office_s_words_and_is_submitted_once(province):
    house, clerk = province.house, province.house.clerk
    clerk.open(wording := f"{REPORT}/wording?{QUERY}")
    assert clerk.fill_in(wording, opening="").status_code == 400
    for opening in ("Nháp.", "Kính gửi kỳ họp."):
        clerk.open(wording)
        submit = clerk.follow(clerk.fill_in(wording, opening=opening, assessment=""))
    assert "Cần cho biết người ký" in clerk.fill_in(submit).text
    province.petition(round=ROUND)
    assert "vừa thay đổi" in clerk.fill_in(submit, signer="Lê An").text
    page = clerk.page
    clerk.fill_in(submit, signer="Lê An")
    clerk.page = page
    clerk.fill_in(submit, signer="Lê Bình")
    house.work()

    ((series, docx, pdf),) = house.rows(outgoing, "series", "docx", "pdf")
    assert (series, house.rows(signers, "name")) == ("report", [("Lê An",)])
    blocks = read_blocks(read_stored_file(house.doors.settings, docx))
    said = "\n".join(getattr(block, "text", "") for block in blocks)
    assert [words for words in SAID if words not in said] == []
    assert "Xã Khe Sến" in " ".join(pages_of(read_stored_file(house.doors.settings, pdf)))
    assert "In để ký" in clerk.open(submit).text
    assert "/report/submit?" in clerk.follow(clerk.open("/office/outgoing/1"))
    assert "In để ký" in clerk.text()
    assert 'name="signer"' not in clerk.page


@pytest.mark.slow
def test_the_files_hold_the_figures_and_no_formula(province):
    member = province.visitor("ban")
    book = load_workbook(io.BytesIO(member.open(f"{REPORT}/file?kind=xlsx").content))
    rows = list(book["Theo lĩnh vực"].iter_rows(min_row=4))
    assert [cell.value for cell in rows[-1]] == ["Cộng", 6, 2, 0, 0, 0, 0, 4]
    assert (rows[1][0].value, rows[1][0].data_type) == ("=1+1", "s")
    assert member.open(f"{REPORT}/file?kind=pdf&round=*").content.startswith(b"%PDF")
    assert member.open(f"{REPORT}/file?kind=exe").status_code >= 400


def test_the_chair_or_a_deputy_signs_before_any_other_of_the_presidium():
    people = [
        Person(id="a", name="An", roles=(Role.PRESIDIUM,)),
        Person(id="b", name="Bình", roles=(Role.PRESIDIUM,), title="Phó Chủ tịch HĐND tỉnh"),
        Person(id="d", name="Dư", title="Chủ tịch HĐND xã"),
        Person(id="c", name="Cúc", roles=(Role.PRESIDIUM,), title="Chủ tịch HĐND tỉnh"),
    ]
    found = signers_in(Meeting(people={one.id: one for one in people}))
    assert list(found) == ["c", "b", "a"]
    assert found["b"].capacity.endswith("KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH")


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
