"""A draft's title, recipients and effective date, as offices write them."""

from datetime import date
from pathlib import Path

import pytest

from office.decisions.record.resolutions.checks import date_checks, numbering_checks
from office.decisions.record.resolutions.text.details import Details, details_in
from office.decisions.record.resolutions.text.enacting_clause import add_enacting_text
from office.decisions.record.resolutions.text.extraction import annexes_in, extract_draft
from office.decisions.record.resolutions.text.fragments import Fragment, parse_blocks
from office.text.official.document import Annex, Official, Paragraph, Signer
from office.text.official.files import official_docx, official_pdf, read_draft
from tests.office.decisions.record.resolutions.council import SESSION
from tests.office.decisions.record.resolutions.details_helpers import (
    BODY,
    TITLE,
    TO,
    pdf_blocks,
    word_draft,
)
from tests.office.decisions.record.resolutions.text_helpers import pieces_of

VOTED = date(2026, 12, 29)


def test_titles_are_read():
    capitals = "VỀ KẾ HOẠCH CÁC KỲ HỌP CỦA\nHỘI ĐỒNG NHÂN DÂN TỈNH"
    for head, title in (
        (f"NGHỊ QUYẾT\n{TITLE}.", TITLE),
        (f"DỰ THẢO NGHỊ QUYẾT\n{TITLE}\n-----\nHỘI ĐỒNG NHÂN DÂN TỈNH", TITLE),
        (f"NGHỊ QUYẾT (Dự thảo lần 2)\n{TITLE}\nDỰ THẢO", TITLE),
        (f"| Nghị quyết |\n| {TITLE} |", TITLE),
        ("NGHỊ QUYẾT về việc đặt tên đường", "Về việc đặt tên đường"),
        (f"NGHỊ QUYẾT\n{capitals}\nHỘI ĐỒNG NHÂN DÂN TỈNH", capitals.replace("\n", " ")),
        ("HỘI ĐỒNG NHÂN DÂN", ""),
    ):
        details, pieces = extract_draft(parse_blocks("\n".join([head, *BODY])))
        assert (details.title, [one.text for one in pieces]) == (title, BODY)


def test_recipients_are_read():
    for foot in (
        "Nơi nhận: - Chính phủ (để báo cáo); - Thường trực Tỉnh ủy; - Lưu: VT./.\nLê An",
        "NƠI NHẬN\nChính phủ (để báo cáo);\nThường trực Tỉnh ủy;\nLưu: VT.\nCHỦ TỊCH\nLê An",
        "* Nơi nhận: CHỦ TỊCH\n– Chính phủ (để\nbáo cáo);\n(Đã ký)\n+ Thường trực Tỉnh ủy;\nLê An\n"
        "- ……;\n- Lưu: VT.\nPHỤ LỤC\nNơi nhận:\n- Như trên;",
    ):
        assert details_in(parse_blocks("\n".join([*BODY, foot]))).recipients == TO


def test_a_word_file_keeps_title_and_recipients():
    assert details_in(read_draft(word_draft().getvalue())[1]) == Details(TITLE, TO)


@pytest.mark.slow
def test_our_own_files_are_read_back_with_their_annexes():
    paper = Official(
        kind="NGHỊ QUYẾT",
        title=TITLE,
        council=SESSION.council,
        blocks=tuple(map(Paragraph, BODY)),
        signers=(Signer("chair", "CHỦ TỊCH", "Lê An"),),
        recipients=tuple(TO),
        annexes=(Annex("MỨC THU", (Paragraph("Mầm non: 120.000 đồng."),)),),
    )
    body, whole = read_draft(official_docx(paper))
    assert details_in(whole) == details_in(pdf_blocks(official_pdf(paper))) == Details(TITLE, TO)
    assert tuple(annexes_in(extract_draft(body)[1])) == paper.annexes


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["docx", "pdf"])
def test_the_reference_draft(kind):
    name = f"shared/data/documents/02-du-thao-nghi-quyet-hoc-phi.{kind}"
    path = next((at / name for at in Path(__file__).parents if (at / name).exists()), None)
    if path is None:
        pytest.skip("The reference data is not beside the repository.")
    content = path.read_bytes()
    body, whole = read_draft(content) if kind == "docx" else [pdf_blocks(content)] * 2
    details, pieces = details_in(whole), extract_draft(body)[1]
    assert (details.title, details.numbered_by_year) == (f"{TITLE} năm học 2025 - 2026", True)
    assert (len(details.recipients), details.recipients[1::4]) == (6, TO[1:])
    assert details.recipients[0].endswith(TO[0])
    assert [one.matter.text for one in date_checks(pieces, VOTED, True)] == ["20/07/2025"]


def asked(wording, normative=True):
    pieces = extract_draft(parse_blocks(f"Điều 1. Một.\n{wording}."))[1]
    paper = add_enacting_text(pieces, SESSION, VOTED, date(2027, 1, 8))
    return [(one.why, one.matter.text) for one in date_checks(paper, VOTED, normative)]


def test_a_date_before_the_vote_is_asked_about():
    for wording in (
        "Nghị quyết này có hiệu lực thi hành kể từ ngày 20 tháng 7 năm 2025",
        "Nghị quyết có hiệu lực từ 20/07/2025",
        "Nghị Quyết này có hiệu lực pháp luật vào ngày 20-7-2025",
        "Nghị quyết này bắt đầu có hiệu lực ngày 20.7.2025",
        "Nghị quyết này có hiệu lực và được áp dụng từ 0 giờ ngày 20/7 năm 2025",
        "Điều 2. Hiệu lực thi hành: Từ ngày 20 tháng 07, năm 2025",
        "Nghị quyết này được HĐND tỉnh thông qua ngày 10/7/2025; có hiệu lực từ ngày 20/7/2025",
        "Nghị quyết này thay thế Nghị quyết số 1/NQ-HĐND và có hiệu lực từ ngày 20/7/2025",
        "Nghị quyết này có hiệu lực từ 1/2/2027, riêng Điều 3 có hiệu lực từ ngày 20/7/2025",
        "2. Khoản 2 Điều 1 có hiệu lực từ ngày 20/7/2025",
        "Mức chi tại Nghị quyết này được áp dụng từ ngày 20/7/2025",
    ):
        assert asked(wording, normative=False) == [("effect_before_vote", "20/07/2025")], wording


def test_a_communes_normative_resolution_may_not_apply_to_the_past():
    def reasons(wording, normative=True, **more):
        points = date_checks(pieces_of(f"Điều 2. {wording}."), VOTED, normative, **more)
        return [point.why for point in points]

    for wording in ("Nghị quyết này có hiệu lực từ 28/12/2026", "Mức thu áp dụng từ năm 2026"):
        assert reasons(wording, commune=True) == ["effect_forbidden"]
        assert reasons(wording) == reasons(wording, False, commune=True) == ["effect_before_vote"]
    assert reasons("Nghị quyết này có hiệu lực từ 29/12/2026", commune=True) == ["effect_soon"]
    assert reasons("Thi hành", commune=True, entered=date(2026, 12, 28)) == ["effect_forbidden"]


def test_only_a_normative_resolution_must_wait_ten_days():
    for when, day in (
        ("từ ngày 07/01/2027", "07/01/2027"),
        ("kể từ ngày ký ban hành", "29/12/2026"),
        ("từ ngày được Hội đồng nhân dân tỉnh thông qua", "29/12/2026"),
        ("ngay sau khi được thông qua", "29/12/2026"),
        ("sau 07 (bảy) ngày, kể từ ngày thông qua", "05/01/2027"),
    ):
        assert asked(wording := f"Nghị quyết này có hiệu lực {when}") == [("effect_soon", day)]
        assert asked(wording, normative=False) == []


def test_an_unreadable_date_is_asked_about():
    for when in ("ngày 31/02/2027", "ngày 20/7/25", "năm học 2025 - 2026", "tháng 7 năm 2025"):
        assert asked(f"Nghị quyết này có hiệu lực từ {when}") == [("effect_unclear", "")], when


def test_lawful_dates_and_those_of_other_papers_raise_no_question():
    for wording in (
        "Nghị quyết này có hiệu lực từ ngày 08/01/2027",
        "Nghị quyết này có hiệu lực sau mười ngày kể từ ngày thông qua",
        "Nghị quyết này có hiệu lực từ ngày … tháng … năm 2026",
        "Nghị quyết này có hiệu lực từ ngày …",
        "Nghị quyết này áp dụng từ năm học 2027 - 2028",
        "Nghị quyết này thay thế Nghị quyết số 1/NQ-HĐND có hiệu lực từ ngày 1/1/2020",
        "Nghị quyết số 1/NQ-HĐND hết hiệu lực kể từ ngày Nghị quyết này có hiệu lực",
        "Sửa Điều 5 như sau: “Nghị quyết này có hiệu lực từ ngày 1/1/2020”",
        "Các hợp đồng có hiệu lực từ ngày 1/1/2020 được tiếp tục thực hiện",
    ):
        assert asked(wording) == [], wording


def test_a_provision_that_applies_before_the_vote_is_asked_about():
    for wording in (
        "Mức thu được áp dụng từ {}",
        "Mức thu là 90.000 đồng, được thực hiện từ {}",
        "Giáo viên được tính hưởng từ {}",
        "Giáo viên đang công tác được hưởng phụ cấp ưu đãi kể từ {}",
        "Áp dụng mức thu mới từ {} đối với học sinh đã nhập học",
        "2. Thời gian hỗ trợ: Từ {} đến hết năm 2030",
        "Kể từ {}, mức thu là 90.000 đồng",
        "Căn cứ Nghị định số 81/2021/NĐ-CP, mức thu được tính từ {}",
        "Bãi bỏ Nghị quyết số 1/NQ-HĐND. Mức thu mới áp dụng từ {}",
    ):
        for when in ("ngày 05/09/2026", "năm học 2025 - 2026", "tháng 7/2026"):
            said = f"Điều 2. {wording.format(when)}"
            assert asked(said) == [("effect_before_vote", when.removeprefix("ngày "))], said
        for when in ("ngày 01/01/2027", "năm học 2027 - 2028", "học kỳ II năm học 2026-2027"):
            assert asked(f"Điều 2. {wording.format(when)}") == [], wording
    for when in ("từ quý III năm 2026", "từ năm 2026", "cho năm học 2026-2027"):
        assert asked(f"Mức thu áp dụng {when}") == [("effect_before_vote", when.split(" ", 1)[1])]


def test_cited_acts_and_reports_of_the_past_raise_no_question():
    for wording in (
        "Mức thu theo Nghị định số 81/2021/NĐ-CP được áp dụng từ ngày 15/10/2021",
        "Nghị quyết 12/2020/NQ-HĐND về thu, quản lý học phí áp dụng từ năm học 2020 - 2021",
        "Chính sách đã được thực hiện từ ngày 01/7/2024",
        "Chương trình được thực hiện từ ngày 01/7/2024 đến nay",
        "Tán thành kết quả thực hiện từ ngày 01/01/2026",
        "Người được hưởng trợ cấp từ ngày 01/7/2024 thì giữ nguyên mức hưởng",
        "Thực hiện chính sách cho trẻ sinh từ ngày 01/01/2020",
        "Hỗ trợ hộ bị ảnh hưởng từ ngày 07/9/2026",
        "Dự án được thực hiện từ ngày 01/3/2024",
        "Thời gian thực hiện: từ năm 2024 đến năm 2028",
    ):
        assert asked(wording) == [], wording


def test_no_second_day_of_effect_is_added():
    for verb in ("được thi hành kể", "được áp dụng", "thực hiện"):
        wording = f"Điều 2. Nghị quyết này {verb} từ ngày 20/7/2025"
        paper = add_enacting_text(
            extract_draft(parse_blocks(wording))[1], SESSION, VOTED, date(2027, 1, 8)
        )
        assert not any("hiệu lực" in one.text for one in paper)
        assert asked(wording) == [("effect_before_vote", "20/07/2025")]
        soon = wording.replace("20/7/2025", "1/1/2027")
        assert asked(soon) == [("effect_soon", "01/01/2027")]
        assert asked(f"{soon}. Nghị quyết này có hiệu lực từ ngày 8/1/2027") == []


@pytest.mark.parametrize(
    ("marks", "asked"),
    [
        ("Điều 1.|1.|2.|2a.|2b.|3.|Điều 2.|1.|a)|b)|c)|d)|đ)|đ1)|e)|g)", []),
        ("Điều 1.|a)|b)|c)|d)|e)|f)|1.2.|a)|Chương II|Điều 2.|1.|2.|II.|1.", []),
        ("Điều 1.|Điều 2.|Điều 4.", ["Điều 4"]),
        ("Điều 1.|Điều 2.|Điều 2.|Điều 2b.|Điều 3.", ["Điều 2", "Điều 2b"]),
        ("Điều 1.|1.|3.|a)|c)", ["khoản 3", "điểm c"]),
        ("Điều 1.|1.|1.|a)|b)|a)", ["khoản 1", "điểm a"]),
        ("Điều 2.|2.|b)", ["Điều 2", "khoản 2", "điểm b"]),
    ],
)
def test_a_number_that_is_skipped_or_repeated_is_asked_about(marks, asked):
    blocks = parse_blocks("\n".join(f"{mark} Nội dung." for mark in marks.split("|")))
    pieces = [Fragment(f"p{at}", block) for at, block in enumerate(blocks)]
    assert [point.matter.text for point in numbering_checks(pieces)] == asked
