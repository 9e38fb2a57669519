"""States and deadlines in their cells, and in what stands around a row."""

import pytest

from tests.office.casework.petitions.importing import files
from tests.office.casework.petitions.importing.files import as_csv, as_xlsx
from tests.office.kit.imports.sheets import (
    LETTER_HEADINGS,
    TASK_HEADINGS,
    asked,
    left_out,
    letter,
    read_letters,
    read_tasks,
    stored,
    task,
)


def _tasks(*rows):
    return as_xlsx(Sổ=[TASK_HEADINGS, *rows])


def test_a_task_that_is_done_in_part_comes_in_with_its_words():
    draft = read_tasks(_tasks(task("Xây kè", "Hoàn thành 2/5 xã")))
    assert stored(draft, "status", "remark") == [("partly_done", "Hoàn thành 2/5 xã")]


@pytest.mark.parametrize(
    ("cell", "words"),
    [
        ("Hoàn thành giai đoạn 1", "giai đoạn 1"),
        ("Hoàn thành?", "?"),
        ("<100%", "<"),
        ("Chậm hoàn thành", "hoàn thành"),
        ("Đã chuyển xong", "xong"),
        ("Hoàn thành báo cáo số 2", "báo cáo số 2"),
        ("Hoàn thành trong quý II/2027", "trong quý II/2027"),
        ("Hoàn thành 30/6/2027", "30/6/2027"),
        ("Đã xong, đang thực hiện", "Đã xong, đang thực hiện"),
    ],
)
def test_unread_words_are_quoted_and_their_row_waits(cell, words):
    content = _tasks(task("Xây kè", cell), task("Sửa chợ", cell))
    draft = read_tasks(content)
    (question,) = draft.review.questions
    assert (question.values["words"], len(draft.faulty), left_out(draft)) == (words, 2, [])
    answered = read_tasks(content, **{question.id: "partly_done"})
    assert stored(answered, "status", "remark") == [("partly_done", cell)] * 2
    assert left_out(read_tasks(content, **{question.id: "done"})) == ["finished"] * 2


def test_a_deadline_with_unread_words_waits_for_an_answer():
    content = _tasks(task("Xây kè", due="Quý II/2027 nếu có vốn"))
    draft = read_tasks(content)
    (question,) = draft.review.questions
    assert (question.values["words"], draft.records) == ("nếu có vốn", {})
    assert stored(read_tasks(content, **{question.id: "2027-06-30"}), "due") == [("2027-06-30",)]


def test_a_note_on_progress_ends_a_task_only_if_it_is_understood():
    headings = (*TASK_HEADINGS[:-1], "Kết quả thực hiện")
    draft = read_tasks(as_csv([headings, task("Xây kè", "Xong hồ sơ"), task("Sửa chợ", "Xong")]))
    assert stored(draft, "title", "status") == [("Xây kè", "not_done")]
    assert (asked(draft), left_out(draft)) == (["status_note"], ["finished"])


def test_a_merged_remark_that_contradicts_finished_is_asked_about():
    rows = (*task("Xây kè", "Xong"), "Còn 2 xã"), task("Sửa chợ", "Xong"), task("Đào ao", "Xong")
    draft = read_tasks(as_xlsx("F2:F3", Sổ=[(*TASK_HEADINGS, "Ghi chú"), *rows]))
    assert (asked(draft), left_out(draft)) == (["status_remark"] * 2, ["finished"])


def test_a_sheets_name_gives_the_state():
    sheets = {
        "Hoàn thành một phần": [TASK_HEADINGS, task("Xây kè")],
        "Đã hoàn thành": [TASK_HEADINGS, task("Sửa chợ"), task("Đào ao", "Đang thực hiện")],
        "Hoàn thành đợt 1": [TASK_HEADINGS, task("Trồng rừng")],
        "Chuyển đổi số": [TASK_HEADINGS, task("Mua máy")],
    }
    draft = read_tasks(as_xlsx(**sheets))
    assert stored(draft, "title", "status") == [("Xây kè", "partly_done"), ("Mua máy", "not_done")]
    assert left_out(draft) == ["heading_finished"]
    assert asked(draft) == ["status_differs", "status_heading"]


def test_a_registers_usual_name_is_no_state():
    rows = LETTER_HEADINGS, letter("Xin sửa đường", "Lưu đơn")
    draft = read_letters(as_xlsx(**{"Theo dõi đơn thư": rows}))
    assert (asked(draft), left_out(draft)) == ([], ["finished"])


def test_a_code_fence_around_a_pasted_table_is_no_row():
    draft = read_tasks(b"```csv\n" + as_csv([TASK_HEADINGS, task("Xây kè")]) + b"```")
    assert (stored(draft, "title"), draft.faulty) == ([("Xây kè",)], [])


def test_a_sections_heading_gives_the_state_and_the_body():
    draft = read_tasks(
        _tasks(
            ("A. CÁC NHIỆM VỤ ĐÃ HOÀN THÀNH (01 nhiệm vụ)",),
            ("I. Sở Y tế",),
            task("Xây kè"),
            ("B. Nhiệm vụ khác",),
            ("I. Sở Tài chính",),
            ("Sửa chợ", "", "01/09/2026", "30/06/2027"),
            ("Chưa hoàn thành",),
            task("Đào ao", "Xong"),
        )
    )
    assert stored(draft, "title", "body") == [("Sửa chợ", "Sở Tài chính")]
    assert (left_out(draft).count("heading_finished"), asked(draft)) == (1, ["status_differs"])


def test_a_heading_that_may_have_ended_leaves_nothing_out():
    draft = read_tasks(_tasks(("I. Đã hoàn thành",), ("NHIỆM VỤ BỔ SUNG",), task("Xây kè")))
    assert (len(draft.faulty), asked(draft)) == (1, ["subheading", "status_heading"])


def test_a_sheet_is_not_dropped_for_its_name_alone():
    sheets = {"2027": [TASK_HEADINGS, task("Xây kè")], "Năm trước": [TASK_HEADINGS, task("Đào ao")]}
    draft = read_tasks(as_xlsx(**sheets))
    assert (stored(draft, "title"), asked(draft)) == ([("Xây kè",), ("Đào ao",)], ["table"])


def test_rows_under_one_merged_task():
    rows = (
        (*TASK_HEADINGS, "Cơ quan phối hợp"),
        (*task("Xây kè", "Đang thực hiện"), "Sở Nội vụ"),
        ("", "", "", "", "", "Sở Tư pháp"),
        ("", "Sở Tài chính", "", "Quý III/2027", ""),
    )
    draft = read_tasks(as_xlsx("A2:A4", "C2:C4", "E2:E4", Sổ=rows))
    assert stored(draft, "title", "body", "due", "helping") == [
        ("Xây kè", "Sở Y tế", "2027-06-30", ["Sở Nội vụ", "Sở Tư pháp"]),
        ("Xây kè", "Sở Tài chính", "2027-09-30", []),
    ]


def test_letters_follow_their_sheets_without_showing_a_name():
    sheets = {
        "Đã kết thúc": [LETTER_HEADINGS, letter("Xin sửa đường")],
        "Đơn tố cáo": [LETTER_HEADINGS, letter("Thu tiền sai", kind="")],
        "Đã xong vụ Quyễn": [LETTER_HEADINGS, letter("Lấn đất", kind="Tố cáo")],
        "Khác": [LETTER_HEADINGS, letter("Đánh người", "Đã trả lời bà Quyễn", kind="Tố cáo")],
    }
    sheets["Khác"] = [(*LETTER_HEADINGS, "Họ và tên"), (*sheets["Khác"][1], "Lý Thị Quyễn")]
    draft = read_letters(as_xlsx(**sheets))
    assert (stored(draft, "kind"), left_out(draft)) == ([("denunciation",)], ["heading_finished"])
    assert asked(draft) == ["status_heading", "status"]
    assert "Quyễn" not in repr((draft.review, draft.problems))


def test_petitions_follow_a_heading_that_names_their_result():
    rows = ("STT", "Nội dung kiến nghị"), ("I", "Kiến nghị đã giải quyết"), (1, files.BRIDGE)
    assert files.cells(files.read(as_csv(rows)), "state", "field") == [("resolved", "")]


@pytest.mark.parametrize("second", ["Tên", "Tên người gửi", "Tên gọi", "Công dân", ""])
def test_a_writers_split_name_is_joined(second):
    rows = (*LETTER_HEADINGS, "Họ đệm", second), (*letter("Xin sửa đường"), "Lê Văn", "Thạch")
    assert stored(read_letters(as_csv(rows)), "writer")[0][0]["name"] == "Lê Văn Thạch"
