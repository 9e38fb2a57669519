"""Old text becomes Unicode, and Unicode stays what it is."""

import json
import re
from pathlib import Path

import pytest

from hub import catalogue
from office.kit.old_fonts import Converted, Passage, Run, to_unicode
from office.kit.tabular.formats import open_file
from tests.office.sessions.session.reading.office_files import real

VNI = {
    "Nguyeãn Höõu Thaïch": "Nguyễn Hữu Thạch",
    "Y Blôm Nieâ": "Y Blơm Niê",
    "khaúng ñònh, kî": "khẳng định, kỵ",
    "CHUÛ TÒCH HÑND": "CHỦ TỊCH HĐND",
    "Traàn Thò Ngaø (Phó Chủ tịch)": "Trần Thị Ngà (Phó Chủ tịch)",
}
TCVN3 = {
    "Lª Ngäc \xb8nh": "Lê Ngọc Ánh",
    "NGUYÔN V¡N Vò": "NGUYỄN VĂN VŨ",
    "Tr\xadëng ban H§ND": "Trưởng ban HĐND",
    "®ưîc nh\xad cò": "được như cũ",
}
UNICODE = [
    *("Hoà", "Lò", "Tô", "Tô Hoà", "Hoà Bình", "Lê Công Hoàng", "Phó ban", "Lò Thị Hoà"),
    *("Y Blô Niê", "H'Yô Êban", "Ðinh Lan", "Müller", "×", "5 µm", "· Báo cáo", "Thò Mí Pó"),
    *("Hoàng Thò Mỷ", "LÊ VÂN", "«Hoà»"),
]


def column(texts: list[str], font: str = "") -> list[str]:
    passages = [Passage((Run(text, font),)) for text in texts]
    converted = to_unicode(passages)
    return [converted[passage].text for passage in passages]


@pytest.mark.parametrize(("old", "new"), [*VNI.items(), *TCVN3.items()])
def test_a_text_that_proves_its_encoding_needs_no_font(old: str, new: str) -> None:
    assert column(["Họ và tên", old]) == ["Họ và tên", new]


@pytest.mark.parametrize("font", ["", ".VnTime", ".VnTimeH", "VNI-Times"])
@pytest.mark.parametrize("beside", [{}, VNI, TCVN3])
def test_unicode_is_left_alone(font: str, beside: dict[str, str]) -> None:
    assert column([*UNICODE, *beside], font)[: len(UNICODE)] == UNICODE


@pytest.mark.slow
@pytest.mark.parametrize("font", ["", ".VnTime", "VNI-Times"])
def test_no_word_of_the_catalogue_is_changed(font: str) -> None:
    files = sorted((Path(catalogue.__file__).parent / "vi").glob("*.json"))
    words = sorted(set(re.findall(r"\w+", str([json.loads(file.read_bytes()) for file in files]))))
    assert len(words) > 1000
    assert column(words, font) == words


def test_a_doubtful_name_follows_its_column() -> None:
    doubtful = ["Họ và tên", "Phan Thò Lan", "Hoà Sôn", "Cao Baù Thònh"]
    assert column(doubtful) == doubtful
    assert column([*doubtful, *VNI])[1:4] == ["Phan Thị Lan", "Hồ Sơn", "Cao Bá Thịnh"]


@pytest.mark.parametrize("font", ["", ".VnTime"])
def test_a_doubtful_word_follows_a_wholly_old_document(font: str) -> None:
    assert column(["Phó", *TCVN3], font)[0] == "Phú"


def test_a_letter_may_be_split_between_runs() -> None:
    passage = Passage((Run("Nguye", "VNI-Times"), Run("ãn ", "VNI-Helve"), Run("Hoà", "Arial")))
    assert to_unicode([passage])[passage] == Converted("Nguyễn Hoà", frozenset({"VNI"}))


def accented(text: str) -> list[str]:
    return [word for word in re.findall(r"[^\W\d]+", text.lower()) if not word.isascii()]


def test_a_real_workbook_in_vni_comes_out_as_transcribed() -> None:
    name = "legacy/vni-2006-Mau21_CKTC_NSH"
    rows = open_file(real(f"{name}.xls"))[0].rows
    text = " ".join(str(value) for row in rows for value in row.values)
    assert accented(text) == accented(real(f"{name}.truth.txt").decode())


def test_a_real_decision_in_tcvn3_comes_out_as_transcribed_without_its_fonts() -> None:
    name = "legacy/tcvn3-2003-02144qd"
    data = real(f"{name}.doc")
    # Word's header says where the text lies.
    start, end = (512 + int.from_bytes(data[at : at + 4], "little") for at in (536, 540))
    text = " ".join(column(data[start:end].decode("cp1252").replace("\x1f", "\xad").split("\r")))
    assert accented(text) == accented(real(f"{name}.truth.txt").decode())
