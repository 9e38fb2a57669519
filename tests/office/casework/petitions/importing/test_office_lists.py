"""Dates, statuses, ticks, spellings and layouts of real lists are read right, or asked about."""

import io
from datetime import date

import pytest

from hub.catalogue import LANGUAGES, text
from office.casework.petitions.importing.forms import STATUSES
from office.kit.tabular.messages import format_problem
from office.kit.tabular.review import Decisions
from tests.office.casework.petitions.importing.files import BRIDGE, as_csv, as_xlsx, cells, read

RESULTS = ("Đã giải quyết", "Đang giải quyết", "Chưa giải quyết")
IN_ORDER = ["resolved", "in_progress", "not_resolved"]


def table(headings, *rows, below=()):
    second = [("", "", *below)] if below else []
    body = ((at, f"Đề nghị sửa cầu số {at}.", *row) for at, row in enumerate(rows, 1))
    return [("STT", "Nội dung", *headings), *second, *body]


def column(heading, *values):
    return as_csv(table([heading], *zip(values)))


def values(draft, name):
    return [it for (it,) in cells(draft, name)]


def told(draft):
    """Return the kinds of question and problem, each of which has words in both languages."""
    for language in LANGUAGES:
        assert all(format_problem(it, language) for it in draft.problems)
        for one in draft.review.questions:
            assert all(text(language, it.key, **it.values) for it in (one, *one.choices))
    return {it.key.rpartition(".")[2] for it in (*draft.review.questions, *draft.problems)}


def answered(content, value):
    (question,) = read(content).review.questions
    return read(content, decisions=Decisions(answers={question.id: value}))


def test_spellings_of_one_date():
    forms = (
        *("2026/12/04", "2026.12.4", "2026/12/04 08:30", "20261204", "04122026", "46360"),
        *("46360,5", "4-Dec-26", "December 4, 2026", "4 thg 12, 2026", "4.12.26"),
        *("4/12/2026 (26/10 ÂL)", "26/10 âm lịch (tức 4/12/2026)", "4/12/2026 (âm lịch: 26/10)"),
    )
    draft = read(column("Hạn", *forms))
    assert (values(draft, "due"), told(draft)) == (["2026-12-04"] * len(forms), set())


def test_lunar_dates_are_refused_without_a_suggestion():
    forms = (
        *("15/1/2027 âm lịch", "15/1/2027 (ÂL)", "15/01/2027 AL", "15-1-2027 am lich", "15/1 âm"),
        *("15 tháng Giêng năm 2027", "23 tháng Chạp", "mùng 5/1/2027", "Rằm tháng 7", "28 Tết"),
        *(
            "ÂL 15/1/2027",
            "15/1 năm Đinh Mùi",
            "ngày 10 tháng 3 năm 2027 theo âm lịch",
            "15/1/27ÂL",
        ),
    )
    draft = read(column("Hạn", *forms))
    said = [("dương lịch" in it.values["value"], it.values["suggestion"]) for it in draft.problems]
    assert said == [(True, "")] * len(forms)
    assert len(read(column("Hạn (âm lịch)", "15/1/2027")).faulty) == 1


def test_a_column_has_one_order():
    draft = read(column("Hạn", "11/23/2026", "11-25-26", "12/1/2026 2:30 PM", "12.4.2026"))
    assert values(draft, "due") == ["2026-11-23", "2026-11-25", "2026-12-01", "2026-12-04"]
    assert told(draft) == {"month_first"}
    for clean in (("23/11/2026", "12/1/2026"), ("1/7/2026", "1/8/2026", "1/9/2026")):
        assert not told(read(column("Hạn", *clean)))
    week = column("Hạn", "12/1/2026", "12/2/2026", "12/4/2026")
    assert told(read(week)) == {"dates_monthly"}
    assert values(answered(week, "swap"), "due") == ["2026-12-01", "2026-12-02", "2026-12-04"]


def test_a_date_that_may_be_either_waits_for_one_answer():
    april = date(2026, 4, 12)
    for content in (
        column("Hạn", "23/11/2026", "11/25/2026", "12/4/2026"),
        column("Hạn", "11/25/2026", "12/4/2026"),
        column("Hạn", "23/11/2026", "46124"),
        as_csv(table(["Ngày nhận", "Hạn"], ("1/23/2026", "12/4/2026"))),
        as_xlsx(S=table(["Hạn"], ["23/11/2026"], [april])),
        as_xlsx(S=table(["Hạn"], ["11/23/2026"], [april])),
    ):
        draft = read(content)
        assert "date_ambiguous" in told(draft)
        assert not {"2026-04-12", "2026-12-04"} & {*values(draft, "due")}
        assert values(answered(content, "keep"), "due")[-1] == "2026-04-12"
        swapped = answered(content, "swap")
        assert (values(swapped, "due")[-1], swapped.faulty) == ("2026-12-04", [])
    assert not told(read(as_xlsx(S=table(["Hạn"], ["23/11/2026"], [april], [date(2026, 4, 20)]))))


def test_correcting_the_telling_cell_leaves_the_question():
    content = column("Hạn", "11/25/2026", "12/4/2026")
    draft = read(content, decisions=Decisions(cells={"1.A2": {"due": "3/11/2026"}}))
    assert (values(draft, "due"), len(draft.review.questions)) == (["2026-11-03"], 1)


WORDINGS = {
    "resolved": "Đã giải quyết dứt điểm|Đã trả lời, đã giải quyết|Đã GQ|Hoàn thành 100%"
    "|Đã giải quyết xong ngày 5/10/2026|Đã giải quyết (Công văn số 12/SXD)|da sua chua xong"
    "|Đã tiếp thu và giải quyết xong|Đã xử lý dứt điểm",
    "in_progress": "Đã giải quyết nhưng chưa dứt điểm|Đã trả lời, đang giải quyết"
    "|Cơ bản đã giải quyết|Đã giải quyết 70%|Đã giải quyết 2/9 tuyến|Mới giải quyết một phần"
    "|da giai quyet nhung chua triet de|Đã giải quyết bước đầu|Đã khắc phục tạm thời|Gần xong"
    "|Đã và đang giải quyết|Đã tiếp thu, đang xử lý"
    "|Đã chuyển - đang giải quyết|Chưa được giải quyết triệt để|Đã trả lời (chưa xong)",
    "not_resolved": "Đã trả lời, chưa giải quyết|Đã trả lời nhưng vẫn chưa được giải quyết"
    "|Đã trả lời chưa giải quyết|Không thể giải quyết"
    "|Đã trả lời/chưa giải quyết",
    "planned": "Đã trả lời, sẽ giải quyết trong năm 2027",
    "answered": "Đã chuyển, đã trả lời|Đã trả lời, chờ đánh giá",
    "sent": "Đã chuyển, chưa trả lời|Đã chuyển Sở Văn hóa, Thể thao và Du lịch",
    "": "Đã giải quyết nhưng cử tri không đồng tình|Đã giải quyết?|Xong giai đoạn 1"
    "|Đã hoàn thành hồ sơ|Đã trả lời, chờ bố trí vốn|Đã trả lời, chưa xử lý|Sẽ không giải quyết"
    "|Không thuộc thẩm quyền|Đã giải quyết, nay tái diễn|Đã giải quyết 2/9"
    "|Đã trả lời chờ bố trí vốn|Đã trả lời ko giải quyết|Đã giải quyết xong thôn 3"
    "|Đã giải quyết, sẽ làm tiếp|Đã giải quyết, còn vướng mặt bằng|Sẽ giải quyết khi có vốn"
    "|Chưa giải quyết do chưa có vốn",
}


def test_every_clause_of_a_status_counts():
    wanted = {it: status for status, forms in WORDINGS.items() for it in forms.split("|")}
    assert {it: STATUSES.read(it).status for it in wanted} == wanted


def test_an_unknown_status_is_asked_once():
    content = column("Tình trạng", "Xong giai đoạn 1", "Đã xong", "xong giai đoạn 1")
    assert values(read(content), "state") == ["resolved"]
    assert told(read(content)) == {"status", "status_unclear"}
    assert values(answered(content, "planned"), "state") == ["planned", "resolved", "planned"]
    draft = read(as_csv(table(["Tình trạng", "Kết quả"], RESULTS[:2])))
    assert (told(draft), draft.records) == ({"results_differ"}, {})


def test_answers_under_the_heading_of_results():
    answers = (
        "Sở đã thay toàn bộ ván cầu.",
        "Đã giải quyết cho 3 trong 8 thôn; 5 thôn còn lại chưa được bố trí vốn.",
        "Chưa có vốn",
    )
    draft = read(column("Kết quả giải quyết", *answers))
    assert (cells(draft, "answer", "result"), told(draft)) == ([(it, "") for it in answers], set())
    among_results = answered(column("Kết quả", *RESULTS, answers[1]), "in_progress")
    assert cells(among_results, "answer", "result")[3] == (answers[1], "in_progress")


def test_ticks_under_one_or_two_rows_of_headings():
    for tick, no in zip(
        "xX✓✔√1v+ü☒\uf0fc", ["", "-", "", "", "", "0", "", "", "", "☐", ""], strict=True
    ):
        rows = [(tick, no, no), (no, tick, no), (no, no, tick)]
        total = ("", "Tổng cộng", 1, 1, 1)
        for lines in (table(RESULTS, *rows), table(["Kết quả", "", ""], *rows, below=RESULTS)):
            draft = read(as_csv([*lines, total]))
            assert (values(draft, "result"), told(draft)) == (IN_ORDER, set()), tick


def test_ticks_of_several_fields_under_merged_headings():
    rows = table(
        ["Thẩm quyền", "", "Lĩnh vực", "", "Đã giải quyết", "", "Chưa giải quyết", "Xã"],
        ("x", "", "x", "", "x", "", "", "An"),
        ("", "x", "", "x", "", "x", "", "An"),
        ("x", "", "x", "", "x", "", "x", "An"),
        ("x", "", "x", "", "x (2 thôn)", "", "", "An"),
        below=("Tỉnh", "Xã", "Y tế", "Giao thông", "Xong", "Một phần"),
    )
    draft = read(as_xlsx("A1:A2", "B1:B2", "C1:D1", "E1:F1", "G1:H1", S=rows))
    assert cells(draft, "level", "field", "result", "place") == [
        ("province", "Y tế", "resolved", "An"),
        ("commune", "Giao thông", "in_progress", "An"),
    ]
    assert (told(draft), len(draft.faulty)) == ({"ticks_unclear"}, 2)


def test_text_beside_ticks_is_offered_as_the_answer():
    draft = read(as_csv(table(["Kết quả giải quyết", *RESULTS], ("Sở đã khảo sát.", "", "x", ""))))
    assert cells(draft, "answer", "result") == [("Sở đã khảo sát.", "in_progress")]
    assert told(draft) == {"column"}


def test_other_columns_are_not_taken_for_ticks():
    flagged = read(as_csv(table(["Tình trạng", "Quá hạn"], ("Đã trả lời", "x"))))
    assert values(flagged, "state") == ["answered"]
    draft = read(as_csv(table([*RESULTS, "Thông tin liên hệ"], ("x", "", "", "Trưởng thôn"))))
    assert values(draft, "result") == ["resolved"]


def test_spellings_of_one_name():
    fields = (
        *("NÔNG LÂM NGHIỆP", "Nông - lâm nghiệp", "Nông – lâm nghiệp", "Nông-lâm nghiệp"),
        *("nong lam nghiep", "Nông, lâm nghiệp.", "Nông và lâm nghiệp", "Lĩnh vực nông/lâm nghiệp"),
    )
    bodies = ("Sở GD&ĐT", "Sở Giáo dục và Đào tạo", "Sở Giáo dục - Đào tạo tỉnh", "Sở GD-ĐT TP")
    for heading, name, forms in (("Lĩnh vực", "field", fields), ("Cơ quan", "body", bodies)):
        draft = read(column(heading, *forms))
        assert (set(values(draft, name)), told(draft)) == ({forms[1]}, set())
    others = ["UBND xã Tân Thanh", "UBND xã Tân Thành", "UBND tỉnh", "UBND thành phố"]
    draft = read(column("Cơ quan", *others))
    assert (values(draft, "body"), told(draft)) == (others, set())
    typo = column("Lĩnh vực", "Nông lâm nghiệp", "Nông lâm ngiệp")
    draft = read(typo)
    assert told(draft) == {"spelling"}
    merged = answered(typo, draft.review.questions[0].choices[1].value)
    assert values(merged, "field") == ["Nông lâm nghiệp"] * 2


def test_separators_with_spaces():
    rows = (("Xã", "Nội dung", "Hạn"), ("An", '"Sửa cầu, đường."', "4/12/26"), ("An", BRIDGE, ""))
    for separator in (", ", "; ", " , ", " ; ", " | ", ",  ", "\t "):
        draft = read("\n".join(["TỔNG HỢP Ý KIẾN, KIẾN NGHỊ", *map(separator.join, rows)]).encode())
        assert cells(draft, "text", "due") == [("Sửa cầu, đường.", "2026-12-04"), (BRIDGE, None)], (
            separator
        )
        assert not told(draft)
    shifted = read(f"Nội dung, Xã\n{BRIDGE}, An\nSửa cầu, làm đường, An".encode())
    assert told(shifted) == {"cells_shifted"}


HEAD = "Hương Giang, ngày 15 tháng 11 năm 2026\nTổng hợp ý kiến, kiến nghị của cử tri\n"
FOOT = "\nTrên đây là báo cáo, đề nghị xem xét./.\nNơi nhận:\n- Lưu: VT.\nLê Thị Thu"
FIRST, SECOND = "Cử tri xã Ưu Lộc đề nghị sửa cầu.", "Đề nghị cấp đủ thuốc."


def test_numbered_paragraphs():
    for marker in (
        *("1.", "1)", "1/", "(1)", "1.10.", "1 -", "1:", "a)", "-", "+", "•", "①", "ii."),
        *("Kiến nghị 1:", "Ý kiến số 1.", "Thứ nhất,", "Một là,"),
    ):
        body = f"I. Lĩnh vực giao thông\n{marker} {FIRST}\nII. Y tế\n{marker} {SECOND}"
        draft = read(f"{HEAD}Kính gửi:\n- Thường trực HĐND.\n{body}{FOOT}".encode())
        assert cells(draft, "text", "field", "place", "received") == [
            (FIRST, "Giao thông", "xã Ưu Lộc", "2026-11-15"),
            (SECOND, "Y tế", "", "2026-11-15"),
        ], marker
        assert not told(draft)


def test_paragraphs_with_parts_answers_and_remarks():
    body = f"""1. Về giao thông
1.1. {FIRST}
Cầu đã mục ván.
Sở Xây dựng trả lời: Sẽ sửa.
- Vốn đã có.
1.2. Đề nghị sửa các tuyến sau:
- Tuyến A;
1.3. Cử tri xã Khe Sến kiến nghị:
- Làm gờ giảm tốc.
- Lắp đèn.
2. Y tế
2.1. Cử tri rất phấn khởi."""
    draft = read(f"{HEAD}{body}{FOOT}".encode())
    assert cells(draft, "text", "field", "answer") == [
        (f"{FIRST}\nCầu đã mục ván.", "Giao thông", "Sẽ sửa.\n- Vốn đã có."),
        ("Đề nghị sửa các tuyến sau:\n- Tuyến A;", "Giao thông", ""),
        ("Cử tri xã Khe Sến kiến nghị: Làm gờ giảm tốc.", "Giao thông", ""),
        ("Cử tri xã Khe Sến kiến nghị: Lắp đèn.", "Giao thông", ""),
        ("Cử tri rất phấn khởi.", "Y tế", ""),
    ]
    assert (told(draft), [it.row for it in draft.review.questions]) == ({"listed"}, [14])


@pytest.mark.slow
def test_automatic_numbers_of_word():
    from docx import Document

    document, file = Document(), io.BytesIO()
    for heading, said, style in (("Giao thông", FIRST, "Number"), ("Y tế", SECOND, "Bullet")):
        document.add_heading(heading)
        document.add_paragraph(said, f"List {style}")
    document.save(file)
    draft = read(file.getvalue())
    assert cells(draft, "text", "field") == [(FIRST, "Giao thông"), (SECOND, "Y tế")]


@pytest.mark.slow
def test_ticks_inserted_as_symbols_in_word():
    from docx import Document
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn

    document, file = Document(), io.BytesIO()
    made = document.add_table(4, 5)
    for at, row in enumerate(table(RESULTS, (), (), ())):
        for cell, said in zip(made.rows[at].cells, row, strict=False):
            cell.text = str(said)
        if at:
            symbol = OxmlElement("w:sym", {qn("w:font"): "Wingdings", qn("w:char"): "F0FC"})
            made.cell(at, at + 1).paragraphs[0].add_run().element.append(symbol)
    document.save(file)
    assert values(read(file.getvalue()), "result") == IN_ORDER


def test_dates_in_an_impossible_order_hold_their_row():
    for first, second in (
        *(("Ngày nhận", it) for it in ("Ngày chuyển", "Ngày trả lời", "Hạn")),
        *(("Ngày chuyển", it) for it in ("Ngày trả lời", "Hạn")),
    ):
        rows = (("15/11/2025", it) for it in ("25/10/2025", "15/11/2025", ""))
        draft = read(as_csv(table([first, second], *rows)))
        (problem,) = draft.problems
        assert (problem.row, problem.column, len(draft.records)) == (2, second, 2)
        assert "15/11/2025" in format_problem(problem, "vi")


def test_a_remark_that_contradicts_resolved_is_asked_about():
    def remarked(*remarks):
        return as_csv(table(["Tình trạng", "Ghi chú"], *((RESULTS[0], it) for it in remarks)))

    doubts = "Mới xong một phần, chưa dứt điểm", "Đang thi công", "cho von", "Cử tri chưa đồng ý"
    draft = read(remarked(*doubts))
    assert (len(draft.review.questions), draft.records) == (len(doubts), {})
    assert "status_remark" in told(draft)
    for result in IN_ORDER:
        assert values(answered(remarked(doubts[0]), result), "state") == [result]
    plain = "", "Không", "Không còn vướng mắc", "Đã sửa chữa xong", "Công văn 12/UBND ngày 2/9"
    assert values(read(remarked(*plain)), "state") == ["resolved"] * len(plain)
