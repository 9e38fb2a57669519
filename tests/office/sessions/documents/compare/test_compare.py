"""Two drafts of a resolution, as a clerk and a delegate come to see their differences."""

import io
import random
import re

import docx
import pytest

from db.engine import write
from hub.auth.service import Door
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs.worker import Worker
from office.kit.word_text import gaps
from office.sessions.documents.compare.summary import (
    COUNT_CHANGES,
    Source,
    changes_between,
    diffs_of,
)
from office.sessions.documents.compare.table import describe_fate, label
from office.sessions.documents.compare.tables import responses, version_changes
from tests.hub.web.guests import forms_of
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import Papers, drawn

FIRST = [
    """NGHỊ QUYẾT
Căn cứ Luật Tổ chức chính quyền địa phương;
Điều 1. Phạm vi điều chỉnh
Nghị quyết này quy định mức hỗ trợ sau bão.
Điều 2. Mức hỗ trợ
1. Diện tích lúa thiệt hại trên 70 %: hỗ trợ 10.000.000 đồng/ha.
2. Hồ sơ gồm:
a) Đơn đề nghị của hộ;
b) Bản sao giấy chứng nhận quyền sử dụng đất;
c) Biên bản kiểm tra thực địa của""",
    """2
Ủy ban nhân dân cấp xã.
Điều 3. Tổ chức thực hiện
1. Giao Ủy ban nhân dân tỉnh thực hiện.
Nơi nhận:""",
]
SECOND = [
    """DỰ THẢO LẦN 2
NGHỊ QUYẾT
Căn cứ Luật Tổ chức chính quyền""",
    """địa phương;
Điều 1. Phạm vi điều chỉnh
Nghị quyết này quy định mức hỗ trợ sau bão.
Điều 2. Đối tượng áp dụng
Điều 3. Mức hỗ trợ
1. Diện tích lúa thiệt hại trên 70 %: hỗ trợ 12.000.000 đồng/ha.
2. Hồ sơ gồm:
a) Đơn đề nghị của hộ;
b) Biên bản kiểm tra thực địa của Ủy ban nhân dân cấp xã.
Điều 4. Tổ chức thực hiện
1. Giao Ủy ban nhân dân tỉnh thực hiện.
Nơi nhận:
- 2 -""",
]


def told(old: list[str], new: list[str]) -> list[tuple[str, str]]:
    lines = [line for line in diffs_of(old, new) if line.fate != "same"]
    said = ((label("vi", line.new or line.old), describe_fate("vi", line)) for line in lines)
    return [tuple(" ".join(one.split()) for one in both) for both in said]


def test_an_insertion_and_the_renumbering_after_it_are_told_apart() -> None:
    assert told(FIRST, SECOND) == [
        ("Điều 2", "Thêm mới"),
        ("Điều 3", "Đổi số; trước là Điều 2"),
        ("Khoản 1 Điều 3", "Sửa; trước là Khoản 1 Điều 2"),
        ("Điểm b khoản 2 Điều 2", "Bỏ"),
        ("Điểm b khoản 2 Điều 3", "Đổi số; trước là Điểm c khoản 2 Điều 2"),
        ("Điều 4", "Đổi số; trước là Điều 3"),
    ]
    lines = diffs_of(FIRST, SECOND)
    [changed] = [line for line in lines if line.fate == "changed"]
    assert [text for text, own in changed.before + changed.after if own] == [
        "10.000.000",
        "12.000.000",
    ]


def test_each_change_has_its_place_on_the_new_pages_and_names_the_words_that_went() -> None:
    old, new = ([drawn(text)[1] for text in side] for side in (FIRST, SECOND))
    added, amount, removed = changes_between(Source(old), Source(new))
    words = {word.text: word for paragraph in new[1] for word in paragraph}
    assert (added.boxes[0][:3], added.gone) == ((2, words["Đối"].x, words["Đối"].y), [])
    assert amount.boxes == [(2, *words["12.000.000"][1:])]
    assert [FIRST[page - 1].split()[at] for page, at in amount.gone] == ["10.000.000"]
    last = words["hộ;"]
    assert removed.boxes == [(2, last.x + last.width, last.y, 0, last.height)]


def test_a_clause_that_moves_is_one_line_and_a_report_is_compared_by_paragraphs() -> None:
    old = ["Thu ngân sách tăng 8 %.\nGiải ngân còn chậm.\nNông nghiệp ổn định.\nDu lịch phục hồi."]
    new = ["Du lịch phục hồi.\nThu ngân sách tăng 9 %.\nGiải ngân còn chậm.\nNông nghiệp ổn định."]
    assert told(old, new) == [("Trang 1", "Chuyển chỗ"), ("Trang 1", "Sửa")]


def changed(old: list[str], new: list[str]) -> list[tuple[str | None, str | None]]:
    lines = [line for line in diffs_of(old, new) if line.counts]
    return [(line.old and line.old.text, line.new and line.new.text) for line in lines]


def test_the_same_words_in_another_layout_are_no_change() -> None:
    foot = "Tài liệu phục vụ kỳ họp thứ ba"
    head, one, two = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT", "Điều 1. Mức thu", "Điều 2. Hiệu lực"
    word = [f"{head}\nNAM\n______\n{one}\n{foot}", f"2\n{two}\n{foot}"]
    signed = [f"{foot}\n{head} NAM", f"2\n{foot}\n{one}", f"3\n{foot}\n{two}"]
    assert changed(word, signed) == changed(signed, word) == []
    other = [page.replace("thứ ba", "thứ tư") for page in signed]
    assert changed(word, other) == [(foot, foot.replace("thứ ba", "thứ tư"))]


def test_a_word_cut_by_a_narrow_cell_is_no_change_but_two_figures_are_not_one() -> None:
    assert changed(["T\nT\nNội dung\nPhú\nt"], ["TT\nNội dung\nPhút"]) == []
    assert changed(["Mức thu\n7\n5"], ["Mức thu\n75"])


def test_a_cell_that_wraps_at_another_word_is_no_change() -> None:
    assert changed(["Tổ đại biểu số\n1, 2, 3, 4"], ["Tổ đại biểu số 1, 2,\n3, 4"]) == []


def test_a_page_number_that_was_read_into_a_sentence_is_no_change() -> None:
    number, sentence = drawn("3\nchịu trách nhiệm.")[1]
    glued = ["Mở đầu.", "2\nXác định rõ người", [number + sentence]]
    assert changed(glued, ["Mở đầu.\nXác định rõ người chịu trách nhiệm."]) == []


def test_an_amount_in_a_table_is_one_change_even_where_a_page_number_could_stand() -> None:
    old, new = (
        ["Mầm non\n{}\nTiểu học\n{}".format(*row)] for row in (("1.200", 90), ("1.100", 80))
    )
    assert changed(old, new) == [("1.200", "1.100"), ("90", "80")]


def test_whatever_is_edited_both_versions_can_be_read_whole_from_the_table() -> None:
    chance, words = random.Random(17), " ".join(FIRST).replace("Nơi nhận:", "").split()

    def draft(texts: list[str]) -> list[str]:
        return ["\n".join(f"Điều {number}. {text}" for number, text in enumerate(texts, 1))]

    for size in (1, 3, 10, 150):
        old = [" ".join(chance.choices(words, k=12)) for _ in range(size)]
        new = [f"{text} mới" if chance.random() < 0.9 else text for text in old]
        new.insert(chance.randrange(size), "Hiệu lực thi hành")
        lines = diffs_of(draft(old), draft(new))
        assert ["".join(text for text, _ in one.before) for one in lines if one.old] == old
        assert ["".join(text for text, _ in one.after) for one in lines if one.new] == new
        assert [one.new.text for one in lines if one.fate == "added"] == ["Hiệu lực thi hành"]


@pytest.mark.slow
def test_the_tablet_is_told_how_much_changed_and_where(office: Secretariat, papers: Papers) -> None:
    papers.revise(papers.add(FIRST), SECOND)
    Worker(papers.office, papers.settings, [COUNT_CHANGES]).run_due()
    [document] = office.opens().visitor("A5", Door.SEAT).browser.get("/shelf").json()["documents"]
    counted = [one["changes"] for one in document["versions"]]
    assert counted == [None, {"against": 1, "count": 3, "page": 2}]


@pytest.mark.slow
def test_a_count_stored_without_places_gets_them_when_a_reader_asks(
    office: Secretariat, papers: Papers
) -> None:
    second = papers.revise(papers.add(FIRST, to=["A5"]), SECOND)
    Worker(papers.office, papers.settings, [COUNT_CHANGES]).run_due()
    with write(papers.office) as connection:
        connection.execute(version_changes.update().values(places=None))
    reader, at = office.opens().visitor("A5", Door.SEAT), f"/shelf/versions/{second}/changes"
    assert reader.browser.get(at).status_code == 503
    work_off(papers, COUNT_CHANGES)
    assert [one["fate"] for one in reader.browser.get(at).json()] == ["added", "changed", "removed"]
    assert office.visitor("A6", Door.SEAT).browser.get(at).status_code == 404


def test_the_clerk_answers_a_clause_and_hands_out_the_table(
    office: Secretariat, papers: Papers
) -> None:
    second = papers.revise(first := papers.add(FIRST), SECOND)
    clerk, at = office.opens().visitor("C1"), f"/office/documents/compare/{second}"
    clerk.browser.cookies.set("nt-language", "vi")
    clerk.open(at)
    assert "Lần 2 khác lần 1 ở 3 chỗ" in clerk.page
    assert re.search(r'href="/office/prepare"[^>]* aria-current', clerk.page)
    assert "<ins>12.000.000</ins>" in clerk.page
    key = re.findall(r'id="line-([^"]+)" data-differs', clerk.page)[1]
    action = f"{at}?with=1#line-{key}"
    form = forms_of(clerk.page)[action] | {"verdict": "partly", "text": "Tổ 3 đề nghị <15> triệu"}
    assert [clerk.browser.post(at, data=form).status_code for _ in range(2)] == [303, 303]
    late = clerk.browser.post(at, data=form | {"text": "Ý kiến khác"})
    assert late.status_code == 400
    assert all(words in late.text for words in ("&lt;15&gt;", "Ý kiến khác"))
    [table] = docx.Document(io.BytesIO(clerk.browser.get(f"{at}/table").content)).tables
    cells = table.rows[3].cells
    assert cells[3].text == "Tiếp thu một phần: Tổ 3 đề nghị <15> triệu"
    assert [run.text for run in cells[1].paragraphs[0].runs if run.font.strike] == ["10.000.000"]
    assert cells[2].text == "Diện tích lúa thiệt hại trên 70 %: hỗ trợ 12.000.000 đồng/ha."
    clerk.browser.post(
        at, data=form | {"text": "", "seen": fingerprint_of(("partly", form["text"]))}
    )
    assert "&lt;15&gt;" not in clerk.open(at).text
    with papers.change() as tx:  # as stored when the text was divided in another way
        tx.insert(responses, version=second, line="0-1", verdict="taken", text="Đã sửa ô tổng")
    assert "Đã sửa ô tổng" in clerk.open(at).text
    assert clerk.open(f"/office/documents/compare/{first}").status_code == 400


def test_a_clause_that_could_not_be_compared_is_named(office: Secretariat, papers: Papers) -> None:
    pages = [FIRST[0].replace("70 %", gaps.PICTURE), FIRST[1]]
    second = papers.revise(papers.add(pages), [pages[0], pages[1].replace("xã", "phường")])
    clerk = office.opens().visitor("C1")
    clerk.browser.cookies.set("nt-language", "vi")
    clerk.open(f"/office/documents/compare/{second}")
    assert "hai tệp gốc: Khoản 1 Điều 2." in " ".join(clerk.text().split())
