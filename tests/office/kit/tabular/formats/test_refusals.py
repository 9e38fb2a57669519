"""What cannot be read is called what it is, and nothing else comes of a broken file."""

import random
import re
import struct
from contextlib import suppress

import msgspec
import pytest
from openpyxl import Workbook

from office.kit.tabular.formats import is_json, open_file
from office.kit.tabular.limits import FILE_LIMIT
from office.kit.tabular.problems import Unreadable
from tests.office.kit.tabular.formats.made import (
    bytes_of,
    package,
    parts_of,
    refusal,
    saved,
    values,
    with_rows,
    with_sheet,
)

REFUSED = [
    ("empty", b""),
    ("empty", b"\xef\xbb\xbf \n"),
    ("empty", bytes_of(Workbook())),
    ("unknown", bytes(range(256))),
    ("pdf", b"%PDF-1.7"),
    ("rtf", rb"{\rtf1\ansi"),
    ("picture", b"\xff\xd8\xff\xe0"),
    ("only_picture", package(parts_of(bytes_of(Workbook())) | {"xl/media/a.png": b""})),
    ("only_picture", package({"word/document.xml": "<a/>", "word/media/a.png": ""})),
    ("web_page", "\n<HTML><table>".encode("utf-16")),
    ("web_page", b"MIME-Version: 1.0\nContent-Type: multipart/related"),
    ("xml", b'<?xml version="1.0"?><a/>'),
    ("archive", b"Rar!\x1a\x07"),
    ("archive", package({"ky-hop.xlsx": saved("workbook.xlsx")})),
    ("slides", package({"ppt/presentation.xml": ""})),
    ("xlsb", package({"xl/workbook.bin": ""})),
    ("apple", package({"Index/Document.iwa": ""})),
    ("shortcut", b"[InternetShortcut]\n"),
    ("lock", b"\x02An".ljust(55) + b"\x02\x00" + "An".ljust(54).encode("utf-16-le")),
    ("old_doc", saved("text.doc")),
    ("odt", saved("text.odt")),
    ("letters_lost", "1;Nguyễn Hữu Thạch".encode("cp1252", "replace")),
    ("cut_off", "Nguyễn Hữu Thị".encode()[:-1]),
    ("damaged", package({"xl/workbook.xml": "<a/>"})),
    ("damaged", with_rows("<row><c><v>1</c></row>")),
    ("damaged", with_sheet('<!DOCTYPE x [<!ENTITY a "aa">]><worksheet>&a;</worksheet>')),
    *(("password", saved(f"locked.{ending}")) for ending in ("xlsx", "xls", "ods", "docx")),
    *(("cut_off", saved(f"workbook.{ending}")[:3000]) for ending in ("xlsx", "xls", "ods")),
]


@pytest.mark.parametrize(("reason", "data"), REFUSED, ids=[reason for reason, _ in REFUSED])
def test_a_file_is_refused_as_what_it_is(reason: str, data: bytes) -> None:
    assert not is_json(data)
    assert refusal(data) == reason


def test_a_locked_part_counts_as_a_password() -> None:
    data = bytearray(package({"xl/workbook.xml": "<a/>"}))
    struct.pack_into("<H", data, data.index(b"PK\x01\x02") + 8, 1)
    assert refusal(bytes(data)) == "password"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_json_is_told_from_text(encoding: str) -> None:
    assert is_json(' {"schema": 1'.encode(encoding))
    assert is_json("[1, 2]".encode(encoding))
    assert not is_json("[Dự thảo] Chương trình".encode(encoding))
    assert not is_json("{".encode(encoding) + b" " * FILE_LIMIT)


def spoilt(data: bytes, chance: random.Random) -> bytes:
    if data.startswith(b"PK") and chance.random() < 0.8:
        parts = parts_of(data)
        name = chance.choice([name for name in parts if name.endswith((".xml", ".rels"))])
        return package(parts | {name: spoilt(parts[name], chance)})
    if data.startswith(b"<"):
        odd = chance.choice([b'""', b'"-1"', b'"0"', b'"99999999999999999999"', b'"nan"', b'"s"'])
        return re.sub(rb'"\w+"', lambda old: odd if chance.random() < 0.05 else old[0], data)
    at = chance.randrange(len(data) + 1)
    return data[:at] + chance.randbytes(2) + data[at + 2 :]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["workbook.xlsx", "workbook.xls", "workbook.ods", "workbook.xml", "document.docx"]
)
@pytest.mark.no_cover
def test_a_spoilt_file_is_read_or_refused(name: str) -> None:
    chance = random.Random(name)
    for _ in range(40):
        with suppress(Unreadable):
            msgspec.msgpack.encode(open_file(spoilt(saved(name), chance)))


@pytest.mark.slow
def test_no_letter_of_a_text_is_lost_however_it_is_punctuated() -> None:
    chance = random.Random(7)
    for _ in range(500):
        text = "".join(chance.choices('ệệệ1.,;|\t\n"  -:', k=40)) + "ệ"
        assert str(values(text.encode())).count("ệ") == text.count("ệ"), text
