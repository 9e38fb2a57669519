"""ZIPs as they come from other people's computers."""

import io
import unicodedata
from pathlib import Path
from zipfile import ZIP_BZIP2, ZIP_STORED, ZipFile, ZipInfo
from zlib import crc32

import pytest

from tests.office.sessions.documents.intake.archives_helpers import PDF, unpacked
from tests.office.sessions.documents.intake.files import zipped


def test_junk_is_skipped_archives_are_opened_and_documents_stay_whole(tmp_path: Path) -> None:
    junk = ("__MACOSX/._a.pdf", "a/~$x.docx", "a/Thumbs.db", ".DS_Store", "a/~WRL1.tmp", "b/")
    word = zipped({"word/document.xml": b"<w/>"})
    files = {"../../a.pdf": PDF, "b\\c.docx": word, "in.zip": zipped({"d.pdf": PDF}), "e.pdf": b""}
    found = unpacked(tmp_path, zipped(dict.fromkeys(junk, b"") | files | {"f": b"Rar!\x1a\x07"}))
    refused = {"e.pdf": "files.empty", "f": "intake.other_archive"}
    assert found == {"a.pdf": PDF, "c.docx": word, "d.pdf": PDF} | refused


@pytest.mark.parametrize(
    "raw",
    [
        unicodedata.normalize("NFD", "Tờ trình học phí").encode(),
        "Tơ\u0300 tri\u0300nh ho\u0323c phí".encode("cp1258"),
        "Tê tr×nh häc phÝ".encode("cp1252"),
        "Tôø trình hoïc phí".encode("cp1252"),
    ],
    ids=["macOS", "Windows", "TCVN3", "VNI"],
)
def test_names_in_old_and_decomposed_letters_are_read(tmp_path: Path, raw: bytes) -> None:
    content = zipped({"x" * len(raw) + ".pdf": PDF}).replace(b"x" * len(raw), raw)
    assert unpacked(tmp_path, content) == {"Tờ trình học phí.pdf": PDF}


def test_winrars_second_name_replaces_question_marks(tmp_path: Path) -> None:
    member, name = ZipInfo("T? trinh.pdf"), "Tờ trình.pdf".encode()
    field = b"\x01" + crc32(b"T? trinh.pdf").to_bytes(4, "little") + name
    member.extra = b"zz\x01\x00\x00up" + len(field).to_bytes(2, "little") + field
    with ZipFile(packed := io.BytesIO(), "w") as archive:
        archive.writestr(member, PDF)
    assert unpacked(tmp_path, packed.getvalue()) == {"Tờ trình.pdf": PDF}


def test_winrars_second_name_is_taken_even_if_it_repeats_the_first(tmp_path: Path) -> None:
    first = "Xóm 3.pdf".encode("cp437")  # by itself, it reads as TCVN3's "XÂm 3.pdf"
    field = b"\x01" + crc32(first).to_bytes(4, "little") + "Xóm 3.pdf".encode()
    member = ZipInfo("Xom 3.pdf")
    member.extra = b"up" + len(field).to_bytes(2, "little") + field
    with ZipFile(packed := io.BytesIO(), "w") as archive:
        archive.writestr(member, PDF)
    content = packed.getvalue().replace(b"Xom 3.pdf", first)
    assert unpacked(tmp_path, content) == {"Xóm 3.pdf": PDF}


def test_what_cannot_be_unpacked_says_why_and_spares_its_neighbours(tmp_path: Path) -> None:
    plain = zipped({"a.pdf": b"spoilt", "b.pdf": PDF}, ZIP_STORED)
    flags = plain.index(b"PK\x01\x02") + 8
    locked = plain[:flags] + b"\x01" + plain[flags + 1 :]
    assert unpacked(tmp_path, locked) == {"a.pdf": "intake.locked_archive", "b.pdf": PDF}
    spoilt = plain.replace(b"spoilt", b"spoils")
    assert unpacked(tmp_path, spoilt) == {"a.pdf": "intake.broken_archive", "b.pdf": PDF}
    assert unpacked(tmp_path, zipped({"a": PDF}, ZIP_BZIP2)) == {"a": "intake.broken_archive"}
    assert unpacked(tmp_path, zipped({"Thumbs.db": PDF})) == {"gửi.zip": "intake.empty_archive"}


def test_size_number_and_depth_are_bounded_for_all_archives_together(tmp_path: Path) -> None:
    megabyte, deep = bytes(1 << 20), PDF
    inner = zipped(dict.fromkeys("abc", megabyte))
    bomb = zipped({"huge": megabyte + b"1", "1.zip": inner, "d": megabyte, "e": PDF})
    found = unpacked(tmp_path, bomb, file_limit_mb=1)
    assert found == {"huge": "files.too_large", "1.zip": "intake.inflated", "d": megabyte, "e": PDF}
    declared = zipped({"first.pdf": PDF} | dict.fromkeys("abcd", megabyte))
    assert unpacked(tmp_path, declared, file_limit_mb=1) == {"gửi.zip": "intake.inflated"}
    many = zipped(dict.fromkeys(map(str, range(1000)), b""))
    assert unpacked(tmp_path, zipped({"1.zip": many})) == {"1.zip": "intake.too_many"}
    for _ in range(4):
        deep = zipped({"in.zip": deep})
    assert unpacked(tmp_path, deep) == {"in.zip": "intake.too_deep"}
