"""A council's own template: filled as text, or refused with what to mend."""

import io
import unicodedata
import zipfile

import docx
import pytest
from docx.oxml import OxmlElement

from hub.catalogue import LANGUAGES
from hub.errors import UserError
from hub.web.rendering import error_message
from office.kit.tabular.limits import PARTS_LIMIT
from office.planning.convening.paper import usual_template
from office.planning.convening.placeholders import placeholders_by_label
from office.planning.convening.word_file import UNPACKED_LIMIT, check_docx, filled
from tests.office.planning.convening.notices import saved, template
from tests.office.sessions.members.council import words_of

ROWS = [["Mục", "Nội dung", "Ai"], ["Thứ Ba"], ["1", "Khai mạc", ""]]


def test_placeholders_survive_split_runs_and_values_stay_text():
    split = unicodedata.normalize("NFD", "Gửi [h|ọ và| tên|], [t|o] |[1] {{ 7*7 }} ${x}")
    document = template(split, "[chương |trình]", "[lưu ý]")
    document.paragraphs[0].runs[0].bold = True
    document.sections[0].header.paragraphs[0].text = "[CƠ QUAN]"
    document.add_table(1, 1).cell(0, 0).text = "[Signer]"
    values = {"name": "<b>[tổ]&", "group": "Tổ 3", "council": "Hội đồng", "signer": "Ký\x01"}
    content = saved(document)
    assert len(check_docx(content, "vi")) == 2
    made = filled(content, values | {"note": "Một\nHai"}, ROWS, "THỬ")
    assert words_of(made).split("\n") == [
        "Gửi <b>[tổ]&, Tổ 3 [1] {{ 7*7 }} ${x}",
        *("Mục", "Nội dung", "Ai", "Thứ Ba", "1", "Khai mạc", "", ""),
        *("Một", "Hai", "Ký[U+0001]", "THỬ"),
    ]
    again = docx.Document(io.BytesIO(made))
    assert again.paragraphs[0].runs[0].bold
    assert again.sections[0].header.paragraphs[0].text == "HỘI ĐỒNG"


@pytest.mark.parametrize("language", LANGUAGES)
def test_the_built_in_template_passes_the_check(language):
    assert check_docx(usual_template(language), language)


def tracked() -> bytes:
    document = template("[tổ]")
    document.paragraphs[0]._p.append(OxmlElement("w:del"))
    return saved(document)


def inflating() -> bytes:
    with zipfile.ZipFile(made := io.BytesIO(), "w", zipfile.ZIP_DEFLATED, compresslevel=1) as file:
        file.writestr("word/document.xml", bytes(UNPACKED_LIMIT + 1))
    return made.getvalue()


@pytest.mark.parametrize(
    ("make", "told"),
    [
        (lambda: saved(template("Gửi [họ |tên]")), "vào [họ tên]. Có phải là [họ và tên]?"),
        (lambda: saved(template("Gửi [họ và tên")), "ngoặc vuông: “Gửi [họ và tên”"),
        (lambda: saved(template("Xem [chương trình]")), "đứng riêng một đoạn"),
        (lambda: saved(template("Gửi […]")), "không có chỗ điền"),
        (lambda: b"<html>[name]</html>", "Không đọc được"),
        (tracked, "Track Changes"),
        (inflating, "hơn 20 MB"),
    ],
)
def test_a_wrong_template_is_told_in_the_clerks_words(make, told):
    with pytest.raises(UserError) as refusal:
        check_docx(make(), "vi")
    assert told in error_message("vi", refusal.value)


def test_hidden_text_reaches_no_delegate():
    document = template("[tổ]| nháp [")
    document.paragraphs[0].runs[1].font.hidden = True
    assert check_docx(saved(document), "vi") == ["[tổ]"]
    assert "nháp" not in words_of(filled(saved(document), {"group": "Tổ 3"}, ROWS, ""))


def test_the_excerpt_keeps_line_breaks_and_tabs():
    content = saved(template("[chức vụ]\n[người ký]\tký"))
    assert check_docx(content, "vi") == ["[chức vụ]\n[người ký] ký"]


def test_a_day_without_an_hour_is_not_announced_as_an_hour():
    decomposed = unicodedata.normalize("NFD", "Vào hồi [khai mạc]")
    content = saved(template("mở l|úc [khai| mạc].", decomposed, "at [opening]", "Lúc [tổ]"))
    day, timed = (
        words_of(filled(content, {"opening": opening, "group": "họp"}, ROWS, "")).split("\n")
        for opening in ("ngày 29", "08 giờ 00 ngày 29")
    )
    assert day[:4] == ["mở vào ngày 29.", "Vào ngày 29", "on ngày 29", "Lúc họp"]
    assert timed[0] == "mở lúc 08 giờ 00 ngày 29."


@pytest.mark.slow
def test_the_files_properties_are_filled():
    values = dict.fromkeys(placeholders_by_label().values(), "X")
    made = filled(usual_template("vi"), values | {"council": "HĐND", "session": "Kỳ 3"}, ROWS, "")
    properties = docx.Document(io.BytesIO(made)).core_properties
    assert (properties.author, properties.title) == ("HĐND", "Kỳ 3")


def test_a_template_of_too_many_parts_is_refused():
    file = io.BytesIO()
    docx.Document().save(file)
    with zipfile.ZipFile(file, "a") as package:
        for number in range(PARTS_LIMIT):
            package.writestr(f"filler/{number}", b"")
    with pytest.raises(UserError, match="template_unreadable"):
        check_docx(file.getvalue(), "vi")
