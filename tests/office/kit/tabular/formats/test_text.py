"""CSV is split whatever its separator and encoding; sentences are not."""

import csv
import io

import pytest

from office.kit.tabular.formats import open_file
from tests.fuzz.limits import processor_limit
from tests.office.kit.tabular.formats.made import values

ROWS = [("STT", "Nội dung"), ("1", 'Chào cờ, khai mạc;\n"Quốc ca"'), ("2", "Kinh tế, xã hội")]


@pytest.mark.parametrize("separator", ",;\t|")
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"])
def test_csv_is_read_below_its_title(separator: str, encoding: str) -> None:
    stream = io.StringIO()
    csv.writer(stream, delimiter=separator).writerows(ROWS)
    title = "KỲ HỌP THỨ 7, KHÓA X"
    (grid,) = open_file(f"{title}\r\n\r\n{stream.getvalue()}".encode(encoding))
    assert [row.values for row in grid.rows] == [(title,), *ROWS]
    assert (grid.name, [row.number for row in grid.rows]) == ("Bảng", [1, 3, 4, 5])


@pytest.mark.parametrize(
    "name",
    [
        "Trâ\u0300n Thi\u0323 Hương".encode("cp1258"),
        "TrÇn ThÞ H\xad¬ng".encode("cp1252"),
        "Traàn Thò Höông".encode("cp1252"),
    ],
)
def test_single_bytes_are_read_in_the_encoding_that_makes_words(name: bytes) -> None:
    assert values(b"1;" + name) == [("1", "Trần Thị Hương")]


@pytest.mark.parametrize(
    ("data", "name"),
    [
        ("Đỗ Bá Tuấn".encode(), "Đỗ Bá Tuấn"),
        ("Đỗ Bá Tuấn".encode("utf-16-le"), "Đỗ Bá Tuấn"),
        (b"Ly\xec Minh \xd0a\xf2t", "Lý Minh Đạt"),
        (b"S\xabng C\xc7u", "Sông Cầu"),
        (b"Le\xe2 An", "Lê An"),
        (b"L\xfd Minh \xa7\xb9t", "Lý Minh Đạt"),
        (b"Kim L\xfd", "Kim Lư"),
    ],
    ids=["UTF-8", "UTF-16", "Windows-1258", "TCVN3", "VNI", "TCVN3 with 0xFD", "1258 with 0xFD"],
)
def test_a_name_too_short_for_statistics_is_read(data: bytes, name: str) -> None:
    assert values(data) == [(name,)]


@pytest.mark.parametrize(
    "text",
    [
        "sep=#\nSTT#Họ tên\n1#Lê An",
        "STT#Họ tên\n1#Lê An",
        "STT:Họ tên\n1:Lê An",
        "| STT | Họ tên |\n|---|---|\n| 1 | Lê An |",
        "|STT|Họ tên|\n|1|Lê An|",
        "STT   Họ tên\n 1    Lê An",
        "STT, Họ tên\r1, Lê An",
        'STT,Họ tên,,\n="1",Lê An,,\n,,,',
    ],
)
def test_columns_are_found_however_they_are_parted(text: str) -> None:
    assert values(text.encode()) == [("STT", "Họ tên"), ("1", "Lê An")]


@pytest.mark.parametrize(
    "text",
    [
        "7h30: Chào cờ, khai mạc\n8h00: Báo cáo, thảo luận",
        "7:30 Chào cờ\n8:00 Báo cáo",
        "7h30 - 7h40: Chào cờ,khai mạc\n7h40 - 8h00: Báo cáo,thảo luận",
        "Thời gian: 7h30\nĐịa điểm: Hội trường",
        "1. Nguyễn Văn A, Chủ tịch\n2. Lê Thị B, Thư ký",
        "1. Nguyễn Văn A,Chủ tịch\n2. Lê Thị B,Thư ký",
        "1, Chào cờ\n2, Báo cáo kinh tế, xã hội",
        "Nguyễn Văn A, Chủ tịch\nLê Thị B, Thư ký",
        "1.\tChào cờ\n-\tBáo cáo;",
        "Chi 1,5 tỷ\nThu 2,5 tỷ",
        "Chào  cờ\nBáo cáo\nAi hỏi? Ai đáp?",
    ],
)
def test_plain_lines_stay_whole(text: str) -> None:
    rows = open_file(text.encode())[0].rows
    assert [row.values for row in rows] == [(line,) for line in text.replace("\t", " ").split("\n")]
    assert all(row.prose for row in rows)


def test_a_stray_quotation_mark_swallows_no_rows() -> None:
    assert values(b'1\t"An\n2\t"Ba" Lan') == [("1", '"An'), ("2", '"Ba" Lan')]


def test_spaces_that_align_columns_keep_empty_cells() -> None:
    text = "STT  Giờ   Nội dung\n1    7h30  Chào cờ\n2          Báo cáo\n     9h00  Giải lao"
    assert values(text.encode())[2:] == [("2", None, "Báo cáo"), (None, "9h00", "Giải lao")]


def test_a_quotation_that_opens_on_each_line_and_never_closes_is_read_in_time() -> None:
    text = "sep=,\nSTT,Nội dung\n" + 'a","b\n' * 5000 + '1,"Phí,\nlệ phí"\n'
    with processor_limit():
        rows = values(text.encode())
    assert rows[1:] == [('a"', '"b')] * 5000 + [("1", "Phí,\nlệ phí")]


def test_a_letter_with_thousands_of_marks_is_read_in_time() -> None:
    with processor_limit():
        rows = values(("Phí q" + "\u0301" * 40_000 + "\u0323" * 40_000).encode())
    assert rows == [("Phí q" + "\u0301" * 30,)]
