"""Lists of communes as offices write them, and the host names that follow."""

import io
import unicodedata
from types import SimpleNamespace

import pytest
from openpyxl import Workbook

from hub.errors import UserError
from nghitruong.province.actions import Action, _read_entries
from nghitruong.province.commune_list import read_file, read_lines
from nghitruong.province.records import host_name
from office.kit.council.profile import CouncilLevel
from office.kit.tabular.problems import Unreadable
from tests.support.scanner import MARK, imitation

COMMUNE, WARD, ZONE = CouncilLevel.COMMUNE, CouncilLevel.WARD, CouncilLevel.ZONE


def seen(entries):
    return [entry.problem or (entry.level, entry.place, entry.organ_id) for entry in entries]


def test_typed_lines_are_read_however_they_are_numbered_and_spelt():
    typed = (
        "1. XÃ TÂN PHÚ; h99.01.007\r\n\r\n- HĐND phường  bến ngự\n3\tĐặc khu Cồn Cỏ\tH99.09\n"
        + unicodedata.normalize("NFD", "xã Lộc Khê")
    )
    assert seen(read_lines(typed)) == [
        (COMMUNE, "Tân Phú", "H99.01.007"),
        (WARD, "Bến Ngự", ""),
        (ZONE, "Cồn Cỏ", "H99.09"),
        (COMMUNE, "Lộc Khê", ""),
    ]


@pytest.mark.parametrize(
    ("line", "problem"),
    [
        ("Tân Phú", "level"),
        ("tỉnh Lam Sơn", "level"),
        ("Xã ---", "level"),
        ("Thị trấn Sịa", "former"),
        ("Xã Tân Phú; ../H99", "organ_id"),
    ],
)
def test_a_line_that_makes_no_council_says_why(line, problem):
    assert seen(read_lines(line)) == [f"province.entry_{problem}"]


def test_a_workbook_with_a_letterhead_a_kind_column_and_a_sum_is_read():
    book = Workbook()
    for row in (
        ["ỦY BAN NHÂN DÂN TỈNH HƯƠNG GIANG"],
        ["DANH SÁCH ĐƠN VỊ HÀNH CHÍNH CẤP XÃ"],
        [],
        ["STT", "Tên đơn vị", "Cấp", "Mã định danh", "Ngày giải thể"],
        [1, "Tân Phú", "Xã", "H99.02"],
        [2, "Phường Bến Ngự", "Phường"],
        [3, "Ưu Lộc", "Xã", None, "30/06/2025"],
        [None, "Tổng số: 3"],
    ):
        book.active.append(row)
    book.save(content := io.BytesIO())
    assert seen(read_file(content.getvalue(), "xa.xlsx")) == [
        (COMMUNE, "Tân Phú", "H99.02"),
        (WARD, "Bến Ngự", ""),
        "province.entry_former",
    ]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
@pytest.mark.parametrize("heading", ["Tên xã\r\n", ""])
def test_a_single_column_is_read_with_or_without_a_heading(encoding, heading):
    content = f"{heading}Xã Tân Phú\r\nPhường Bến Ngự\r\n".encode(encoding)
    assert seen(read_file(content, "xa.csv")) == [(COMMUNE, "Tân Phú", ""), (WARD, "Bến Ngự", "")]


def test_another_table_is_refused():
    with pytest.raises(Unreadable):
        read_file(b"a,b\n1,2\n", "other.csv")


@pytest.mark.parametrize(
    ("place", "taken", "name"),
    [
        ("Đắk M'Gar", (), "dak-mgar"),
        ("Tân Phú", ("tan-phu",), "xa-tan-phu"),
        ("Tân Phụ", ("tan-phu", "xa-tan-phu"), "xa-tan-phu-2"),
        ("Hợp Thành", (), "xa-hop-thanh"),
        ("Trúc", (), "xa-truc"),
        ("Quản Trị", (), "xa-quan-tri"),
    ],
)
def test_no_host_name_is_another_councils_or_the_servers_own(place, taken, name):
    assert host_name(COMMUNE, place, taken) == name


async def test_an_infected_list_is_not_read(monkeypatch, tmp_path):
    province = SimpleNamespace(settings=SimpleNamespace(folder=tmp_path))
    action = Action(action="add", file=b"a,b\n" + MARK, file_name="xa.csv")
    with imitation() as address:
        monkeypatch.setenv("NGHITRUONG_CLAMD_SOCKET", address)
        with pytest.raises(UserError, match=r"files\.infected"):
            await _read_entries(province, action)
