"""Attachments arrive whole, under harmless names, within bounds."""

import random
import tracemalloc
from base64 import encodebytes
from contextlib import suppress
from filecmp import cmp
from io import BytesIO

import pytest
from msgspec.structs import replace

from office.papers.exchange.edxml.faults import BadPackage
from office.papers.exchange.edxml.messages import (
    Attachment,
)
from office.papers.exchange.edxml.reader import read
from office.papers.exchange.edxml.writer import serialize_message, write
from tests.office.papers.exchange.edxml.samples import (
    BASE64,
    DOCUMENT,
    carrying,
    refusal,
    varied,
    whole,
    zipped,
)

NAME = "12-NQ-HDND.pdf"


def test_manifest_and_attachments_must_agree():
    attachment = "<Attachment>.*</Attachment>"
    assert refusal(read, varied(attachment, "")) == ("no_attachment", NAME)
    assert refusal(read, varied(whole("ContentTransferEncoded"), "")) == ("no_attachment", NAME)
    assert refusal(read, varied("<ContentId>cid:1", "<ContentId>2")) == ("no_reference", NAME)
    for twice in (attachment, whole("Reference")):
        assert refusal(read, varied(twice, r"\g<0>\g<0>")) == ("id_twice", "1")


@pytest.mark.parametrize("bad", ["JVB*", "JVBER", "QQ==QQ==", "ệệệệ", "QQ==_QQ=="])
def test_bad_base64_is_refused(bad, tmp_path):
    xml = varied(BASE64, bad.replace("_", " " * 300_000))
    assert refusal(read, xml, tmp_path) == ("bad_base64", NAME)
    assert not list(tmp_path.iterdir())


def test_lines_of_base64_may_cross_any_chunk():
    content = random.Random(1).randbytes(500_000)
    assert read(varied(BASE64, encodebytes(content).decode())).attachments[0].content == content


def test_a_zipped_text_is_unpacked(tmp_path):
    (found,) = read(carrying("a.txt", zipped({"../u.txt": b"xin chao"})), tmp_path).attachments
    assert (found.name, found.content_type) == ("a.txt", "text/plain")
    assert (
        [one.read_bytes() for one in tmp_path.iterdir()]
        == [found.content.read_bytes()]
        == [b"xin chao"]
    )


@pytest.mark.parametrize(
    ("name", "entry"),
    [("a.DOCX", "word/document.xml"), ("a.zip", "b.txt"), ("a.doc", "[Content_Types].xml")],
)
def test_a_file_that_is_a_zip_stays_one(name, entry):
    content = zipped({entry: b"x"})
    assert read(carrying(name, content)).attachments[0].content == content


def test_zips_are_bounded():
    assert refusal(read, carrying("a.txt", zipped({"u": bytes(1 << 20)})))[0] == "zip_bomb"
    assert refusal(read, carrying("a.txt", zipped({"u": b"", "v": b""})))[0] == "bad_zip"
    small = Attachment("a.txt", zipped({"u": bytes(9000)}))
    xml = serialize_message(replace(DOCUMENT, attachments=(small,) * 3))
    assert len(read(xml, limit=27_000).attachments) == 3
    assert refusal(read, xml, limit=26_999)[0] == "zip_bomb"


@pytest.mark.slow
def test_a_zip_damaged_anywhere_is_refused_or_still_right(tmp_path):
    good = zipped({"u.txt": b"xin chao"})
    for place in range(4, len(good)):
        with suppress(BadPackage):
            found = read(carrying("a.txt", good[:place] + b"\xff" + good[place + 1 :]), tmp_path)
            assert found.attachments[0].content.read_bytes() == b"xin chao"


def test_the_size_cap_is_the_same_both_ways():
    xml = serialize_message(DOCUMENT)
    write(read(xml, limit=len(xml)), BytesIO(), limit=len(xml))
    assert refusal(read, xml, limit=len(xml) - 1)[0] == "too_large"
    assert refusal(write, DOCUMENT, BytesIO(), limit=len(xml) - 1)[0] == "too_large"


@pytest.mark.parametrize(
    ("given", "name"),
    [
        ("../../x.pdf", "x.pdf"),
        (r"C:\\vb\\x.pdf", "x.pdf"),
        ("..", "_"),
        ("12/NQ.pdf", "12-NQ.pdf"),
        ("x\u202e.pdf", "x.pdf"),
    ],
)
def test_a_name_has_no_path(given, name):
    assert read(varied(NAME, given)).attachments[0].name == name


def test_a_long_name_keeps_its_extension():
    name = read(varied(NAME, "ệ" * 300 + ".pdf")).attachments[0].name
    assert name.endswith("ệ.pdf")
    assert len(name.encode()) <= 255


@pytest.mark.slow
def test_fifty_megabytes_pass_through_three(tmp_path):
    (large := tmp_path / "large").write_bytes(random.Random(1).randbytes(1 << 20) * 50)
    sent = replace(DOCUMENT, attachments=(Attachment(NAME, large, "application/pdf"),))
    tracemalloc.start()
    try:
        with (tmp_path / "package").open("w+b") as package:
            write(sent, package)
            package.seek(0)
            found = read(package, tmp_path)
        assert tracemalloc.get_traced_memory()[1] < 3 << 20
    finally:
        tracemalloc.stop()
    assert cmp(large, found.attachments[0].content, shallow=False)
