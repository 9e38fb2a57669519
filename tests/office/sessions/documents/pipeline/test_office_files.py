"""LibreOffice in its jail: every type, old fonts, passwords, and files that would do harm."""

import io
import os
import shutil
import socket
import subprocess
from pathlib import Path
from zipfile import ZipFile

import openpyxl
import pytest
from PIL import Image

from office.sessions.documents.pipeline import libre_office, missing_parts
from office.sessions.documents.pipeline.parts import JAIL, NAMESPACES, lacking
from office.sessions.documents.pipeline.sandbox import sandbox_command
from office.sessions.documents.rendering import ocr
from office.sessions.documents.rendering.layout import join_boxes
from tests.office.sessions.documents.pipeline.mill import Mill, said
from tests.office.sessions.documents.pipeline.samples import (
    PROSE,
    docx_of,
    docx_of_gigabytes,
    linking_to,
    saved_as,
    share_found,
)
from tests.office.sessions.documents.rendering.word_stamps_helpers import (
    IN_CAPITALS,
    OPEN,
    WATERMARKED,
)
from tests.support.machine import needs

pytestmark = [
    pytest.mark.slow,
    pytest.mark.timeout(180),
    needs("bubblewrap", "libreoffice", "tesseract"),
]
LOCKED = Path(__file__).with_name("locked")  # their password is "mật khẩu 1"
TITLE = "Báo cáo của Ban Pháp chế tỉnh Nghệ An"
SLIDE = f"""<?xml version="1.0" encoding="UTF-8"?>
<office:document xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0"
 xmlns:draw="urn:oasis:names:tc:opendocument:xmlns:drawing:1.0"
 xmlns:text="urn:oasis:names:tc:opendocument:xmlns:text:1.0"
 xmlns:svg="urn:oasis:names:tc:opendocument:xmlns:svg-compatible:1.0"
 office:mimetype="application/vnd.oasis.opendocument.presentation">
<office:body><office:presentation><draw:page><draw:frame svg:width="20cm" svg:height="3cm"
 svg:x="2cm" svg:y="2cm"><draw:text-box><text:p>{TITLE}</text:p></draw:text-box></draw:frame>
</draw:page></office:presentation></office:body></office:document>"""


def _sheet(*cells: str) -> bytes:
    book = openpyxl.Workbook()
    book.active.append(cells)
    book.active.column_dimensions["A"].width = 50
    book.save(content := io.BytesIO())
    return content.getvalue()


def _with(package: bytes, name: str, old: bytes, new: bytes) -> bytes:
    with ZipFile(io.BytesIO(package)) as given, ZipFile(made := io.BytesIO(), "w") as changed:
        for part in given.namelist():
            content = given.read(part)
            assert part != name or old in content
            changed.writestr(part, content.replace(old, new) if part == name else content)
    return made.getvalue()


def test_this_machine_has_every_part():
    assert missing_parts() == []


def test_a_docx_is_converted_and_no_request_leaves_the_jail(mill: Mill):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        made = mill.made(linking_to(f"http://127.0.0.1:{listener.getsockname()[1]}/a.png", TITLE))
        listener.setblocking(False)
        with pytest.raises(BlockingIOError):
            listener.accept()
    assert (made.state, mill.text(made.id)[: len(TITLE)]) == ("ready", TITLE)
    assert mill.file(made.pdf).startswith(b"%PDF")


def test_the_jail_has_no_network_no_data_and_no_secrets(tmp_path: Path, monkeypatch):
    monkeypatch.setenv("DATABASE_URL", "secret")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        call = f"echo >/dev/tcp/127.0.0.1/{listener.getsockname()[1]}"
        for script in (call, f"ls {tmp_path}", "cat /etc/passwd", "printenv DATABASE_URL"):
            free, held = ["bash", "-c", script], sandbox_command("bash", "-c", script)
            ends = [subprocess.run(one, capture_output=True).returncode for one in (free, held)]
            assert [bool(code) for code in ends] == [False, True], script
    assert subprocess.run(sandbox_command("bash", "-c", "true")).returncode == 0


def test_nothing_is_converted_where_the_jail_cannot_start(mill: Mill, tmp_path: Path, monkeypatch):
    real, bwrap = shutil.which("bwrap"), tmp_path / "bwrap"
    forbidding = f"{real} --dev-bind / / --unshare-user --disable-userns"
    bwrap.write_text(f'#!/bin/sh\nexec {forbidding} {real} "$@"\n')
    bwrap.chmod(0o700)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    assert lacking(JAIL, NAMESPACES) == [NAMESPACES]
    made = mill.made(docx_of(TITLE))
    assert (said(made), made.remarks[0]["values"]) == (
        ["part_missing"],
        {"command": NAMESPACES.command},
    )


def test_old_fonts_become_unicode_in_the_text_and_in_the_picture(mill: Mill):
    tcvn3 = [("Héi ®ång nh©n d©n tØnh quyÕt ®Þnh møc hç trî cho ng\xadêi d©n", ".VnTime")]
    vni = [("Ngha", "VNI-Times"), ("øn hoä daân ñöôïc hoã trôï veà nhaø ôû", "VNI-Times")]
    made = mill.made(docx_of([("nghÞ quyÕt", ".VnTimeH")], tcvn3, vni, TITLE))
    truth = (
        "NGHỊ QUYẾT\nHội đồng nhân dân tỉnh quyết định mức hỗ trợ cho người dân\n"
        f"Nghàn hộ dân được hỗ trợ về nhà ở\n{TITLE}"
    )
    assert mill.text(made.id).split() == truth.split()
    assert made.remarks == [{"key": "pipeline.old_font", "values": {"encoding": "TCVN3, VNI"}}]
    picture = Image.open(io.BytesIO(mill.file(mill.pages(made.id)[0].picture)))
    seen = " ".join(join_boxes(line).text for line in ocr.read(picture, 150, ocr.COLUMN).lines)
    assert share_found(truth, seen) > 0.8


@pytest.mark.long
def test_one_old_line_in_a_long_document_is_found(mill: Mill):
    prose = [" ".join(PROSE * 3)] * 90
    made = mill.made(docx_of(*prose[:12], [("Héi ®ång quyÕt ®Þnh", ".VnTime")], *prose[12:]))
    assert made.pages > 12
    assert said(made) == ["old_font"]


@pytest.mark.long
@pytest.mark.parametrize("type", ["doc", "rtf", "odt", "xlsx", "xls", "ods", "pptx", "ppt", "odp"])
def test_every_type_is_known_by_its_content(mill: Mill, type):
    if type in ("doc", "rtf", "odt"):
        content = saved_as(docx_of(TITLE), "docx", type)
    elif type in ("pptx", "ppt", "odp"):
        content = saved_as(SLIDE.encode(), "fodp", type)
    else:
        content = _sheet(TITLE) if type == "xlsx" else saved_as(_sheet(TITLE), "xlsx", type)
    made = mill.made(content, "wrong.pdf")
    assert (made.state, made.remarks) == ("ready", [])
    assert TITLE in mill.text(made.id)


@pytest.mark.long
@pytest.mark.parametrize("charset", ["utf-8", "utf-16"])
def test_a_text_file_is_set_as_a_page(mill: Mill, charset):
    assert mill.text(mill.made(TITLE.encode(charset)).id) == TITLE


@pytest.mark.long
def test_a_wide_sheet_keeps_its_rows_on_one_page(mill: Mill):
    made = mill.made(_sheet(TITLE, *(f"C{number}" for number in range(15))))
    (page,) = mill.pages(made.id)
    assert page.width > page.height
    assert "C14" in page.text


@pytest.mark.long
@pytest.mark.parametrize("type", ["docx", "doc", "odt", "xlsx", "xls"])
def test_a_password_opens_an_office_file(mill: Mill, type):
    made = mill.made((LOCKED / f"locked.{type}").read_bytes())
    assert said(made) == ["password"]
    assert said(mill.again(made.id, "khác")) == ["wrong_password"]
    assert said(mill.again(made.id, "mật khẩu 1")) == ["unlocked"]
    assert "Báo cáo của Ban Pháp chế" in mill.text(made.id)
    assert not mill.traces("mật khẩu 1")


@pytest.mark.long
@pytest.mark.parametrize(
    "content",
    [lambda: docx_of(TITLE, header="TUYỆT MẬT"), lambda: docx_of([("tèi mËt", ".VnTimeH")], TITLE)],
)
def test_a_stamp_in_a_header_or_an_old_font_is_found(mill: Mill, content):
    assert mill.made(content()).state == "erased"
    assert not list(mill.settings.files_dir.glob("??/*"))


@pytest.mark.long
@pytest.mark.parametrize("content", [WATERMARKED["watermark"], IN_CAPITALS["capitals"]])
def test_a_stamp_in_a_watermark_or_in_formatted_capitals_is_found(mill: Mill, content):
    made = mill.made(content())
    assert (made.state, said(made)) == ("erased", ["secret"])
    assert not list(mill.settings.files_dir.glob("??/*"))


@pytest.mark.long
def test_a_draft_with_another_watermark_is_shown(mill: Mill):
    assert "Hội đồng nhân dân" in mill.text(mill.made(OPEN["draft"]()).id)


@pytest.mark.long
def test_a_document_that_unpacks_to_gigabytes_is_refused_unopened(mill: Mill):
    assert said(mill.made(docx_of_gigabytes())) == ["inflated"]


@pytest.mark.long
def test_a_broken_document_fails_and_the_next_is_made(mill: Mill):
    broken = _with(docx_of(TITLE), "word/document.xml", b"<w:body>", b"<w:body><<\x01")
    rows = [mill.start(content) for content in (broken, docx_of(TITLE))]
    mill.work()
    assert [said(mill.row(one)) for one in rows] == [["crashed"], []]


def test_a_python_without_memfd_create_converts_too(mill: Mill, monkeypatch):
    monkeypatch.delattr("os.memfd_create", raising=False)
    assert TITLE in mill.text(mill.made(docx_of(TITLE)).id)


def test_a_conversion_that_takes_too_long_is_ended(mill: Mill, monkeypatch):
    monkeypatch.setattr(libre_office, "SECONDS", 0.05)
    assert said(mill.made(TITLE.encode())) == ["too_slow"]
