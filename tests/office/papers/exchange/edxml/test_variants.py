"""Packages as vendors write them are understood; harmful ones are refused."""

import pytest
from msgspec.structs import replace

from office.papers.exchange.edxml.charset import WIDE
from office.papers.exchange.edxml.faults import CHUNK
from office.papers.exchange.edxml.parser import NAMESPACE
from office.papers.exchange.edxml.reader import read
from office.papers.exchange.edxml.writer import serialize_message
from tests.fuzz.limits import processor_limit
from tests.office.papers.exchange.edxml.samples import (
    BASE64,
    DOCUMENT,
    PDF,
    XML,
    refusal,
    varied,
    whole,
)

OLD = "http://www.e-doc.vn/Schema/"
SOAP = 'xmlns:S="http://schemas.xmlsoap.org/soap/envelope/"'
DAY = r">(\d{4})/(\d\d)/(\d\d)"
INSIDE = ("(</edXML:edXMLBody>.*)<AttachmentEncoded>(.*)</AttachmentEncoded>", r"\2\1")
BARE = (*INSIDE, "<edXML xmlns.*?>|</edXML>", "")
VARIANTS = {
    "capital root": ("(</?)edXML(?=[ >])", r"\1EdXML"),
    "envelope as root": BARE,
    "old namespace": (NAMESPACE, OLD),
    "no namespace": (' xmlns[^=]*=".*?"', "", "edXML:", ""),
    "soap": (*BARE, "edXML:edXML(Envelope|Header|Body)", r"S:\1", "<S:Envelope", rf"\g<0> {SOAP}"),
    "value": (*BARE, "ContentTransferEncoded", "Value", "AttachmentName", "Name", NAMESPACE, OLD),
    "value and encoding": (BASE64, "base64", "(?=</Attachment>)", f"<Value>{BASE64}</Value>"),
    "prefixed attachments": ("<edXML ", f'<edXML xmlns:e="{NAMESPACE}" ', "(</?)Att", r"\1e:Att"),
    "unprefixed content": ("edXML:ContentTransferEncoded", "ContentTransferEncoded"),
    "no cid in the attachment": ("<ContentId>cid:", "<ContentId>"),
    "no cid in the manifest": (":ContentId>cid:", ":ContentId>"),
    "no ids": ("cid:1", ""),
    "name in the manifest only": ("<AttachmentName>.*?</AttachmentName>", ""),
    "wrapped base64": (BASE64, f"\n {BASE64[:5]}&#13;\n<![CDATA[{BASE64[5:]}]]>\t"),
    "iso dates": (DAY, r">\1-\2-\3", " 16:30:00", "T09:30:00.000Z"),
    "day first": (DAY, r">\3/\2/\1"),
    "afternoon": ("2026/12/08 16:30:00", "08/12/2026 4:30:00 CH"),
    "midnight": (">2026/12/08<", ">2026/12/08 12:00:00 AM<"),
    "short day": (">2026/12/08<", ">8/12/2026<"),
    "day with zone": (">2026/12/08<", ">2026-12-08+07:00<"),
    "empty elements": (
        "(?=<edXML:To>)",
        "<edXML:To/><edXML:ResponseFor><Code/></edXML:ResponseFor>",
    ),
    "empty signature": ("(?=</edXML:edXMLHeader>)", "<edXML:DigitalSignature/>"),
    "attributes": ("<edXML:TraceHeaderList", r'\g<0> id="a" version="1.0" mustUnderstand="1"'),
    "code in one piece": ("<edXML:CodeNumber>.*</edXML:CodeNotation>", "12/NQ-HĐND"),
    "list of recipients": (whole("To"), r"<ToList>\g<0></ToList>"),
    "small identifiers": ("H99<", "h99 <"),
    "wrapped subject": ("Về kết ", "Về kết\r\n      "),
    "misspelt encoding": ("UTF-8", "utf8"),
    "no declaration": (r"<\?xml.*?\?>\s*", ""),
    "false encoding": ("UTF-8", "utf-16"),
}
XLINK = ("<edXML:Reference>.*?</edXML:ContentId>", '<edXML:Reference xlink:href="cid:1">')
FORGIVEN = {
    "junk": ("junk", b"1212" + XML),
    "bom": ("junk", b"\xef\xbb\xbf" + XML),
    "junk with a tag": ("junk", b"Message-ID: <7@truc>\r\n\r\n" + XML),
    "comment first": ("junk", b"<!-- v2 -->" + XML),
    "declared twice": ("junk", b'<?xml version="1.0"?>' + XML),
    "trailing NULs": ("characters", XML + bytes(300_000)),
    "junk after the root": ("trailing", XML + b"0\r\n\xff</x>"),
    "open comment after the root": ("trailing", XML + b"<!-- end"),
    "control from Word": ("characters", varied("Về kết", "Về\x0bkết")),
    "control by number": ("characters", varied("Về kết", "Về&#xB;kết")),
    "entity of HTML": ("characters", varied("giám", "gi&aacute;m")),
    "unpadded": ("loose_base64", varied("Cg==", "Cg")),
    "half padded": ("loose_base64", varied("Cg==", "Cg=")),
    "overpadded": ("loose_base64", varied("Cg==", "Cg===")),
    "data address": ("loose_base64", varied(BASE64, f"data:application/pdf;base64,{BASE64}")),
    "xlink": ("undeclared_prefix", varied(*XLINK)),
    "manifest": ("no_manifest", varied(whole("edXMLManifest"), "")),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", VARIANTS)
def test_a_variant_says_the_same(name):
    assert read(varied(*VARIANTS[name])) == DOCUMENT


@pytest.mark.parametrize("name", FORGIVEN)
def test_what_is_forgiven_with_a_warning_is_refused_when_strict(name):
    warning, xml = FORGIVEN[name]
    assert read(xml) == replace(DOCUMENT, warnings=(f"edxml.{warning}",))
    assert refusal(read, xml, strict=True) == (warning,)


@pytest.mark.parametrize("mark", ["", "\ufeff"])
@pytest.mark.parametrize("encoding", WIDE)
def test_wide_encodings_are_read_with_or_without_their_mark(encoding, mark):
    found = read((mark + XML.decode()).encode(encoding))
    assert found == replace(DOCUMENT, warnings=("edxml.encoding",))


def test_a_stray_byte_is_junk_after_the_root_and_damage_inside_it():
    assert "edxml.trailing" in read(XML.decode().encode("utf-16") + b"\0").warnings
    damaged = XML.decode().replace("Về", "\ud800").encode("utf-16", "surrogatepass")
    assert refusal(read, damaged)[0] == "malformed"


def test_a_declared_code_page_is_followed():
    xml = varied("UTF-8", "windows-1258").decode().encode("cp1258", "xmlcharrefreplace")
    assert read(xml) == replace(DOCUMENT, warnings=("edxml.encoding",))


def test_an_ampersand_means_itself_wherever_a_chunk_ends():
    said = "KH&ĐT &amp; <!-- & --><![CDATA[A&B &amp;]]> R&D;"
    xml = varied(DOCUMENT.subject, said)
    for shift in range(0, len(said) + 20, 3):
        gap = b" " * (CHUNK - xml.index(b"KH&") - shift)
        found = read(xml.replace(b"<edXML:Subject", gap + b"<edXML:Subject"))
        assert found.subject == "KH&ĐT & A&B &amp; R&D;"


def test_base64_for_addresses_is_read():
    assert read(varied(BASE64, "-_-_")).attachments[0].content == b"\xfb\xff\xbf"


@pytest.mark.parametrize("rest", [XML, b"--part\r\nContent-ID: 1\r\n\r\nJVBE"])
def test_post_after_the_root_is_not_dropped_as_junk(rest):
    assert refusal(read, XML + rest)[0] == "malformed"


def test_a_home_made_identifier_is_read_but_never_written():
    found = read(varied(DOCUMENT.sender.id, "SO-07"))
    assert (found.sender.id, found.warnings) == ("SO-07", ("edxml.odd_sender",))
    assert refusal(serialize_message, found) == ("bad_value", "OrganId", "SO-07")
    assert refusal(read, varied(DOCUMENT.sender.id, "../X"))[0] == "bad_value"


def test_a_bad_date_or_a_missing_id_does_not_lose_the_document():
    found = read(varied("2027/01/15", "2027/02/30", DOCUMENT.id, ""))
    assert found == replace(DOCUMENT, due=None, warnings=("edxml.no_id", "edxml.value_dropped"))


@pytest.mark.parametrize("namespace", [NAMESPACE, "http://www.w3.org/2000/09/xmldsig#"])
def test_a_signature_is_noted(namespace):
    inside = '<Manifest><Reference URI=""/></Manifest><SignatureValue>AA==</SignatureValue>'
    xml = varied("(?=</edXML:edXMLHeader>)", f'<Signature xmlns="{namespace}">{inside}</Signature>')
    assert read(xml) == replace(DOCUMENT, signed=True)


@pytest.mark.parametrize("encoding", ["UTF-8", "UTF-16"])
def test_dtds_and_entities_are_refused(tmp_path, encoding):
    (own := tmp_path / "own.txt").write_text("private")
    outside = f'SYSTEM "{own.as_uri()}"'
    laughs = "".join(f'<!ENTITY e{one} "{f"&e{one + 1};" * 10}">' for one in range(9))
    for dtd in ("", outside, f"[<!ENTITY e0 {outside}>]", f'[{laughs}<!ENTITY e9 "ha">]'):
        xml = varied(r'UTF-8"\?>', f'{encoding}"?><!DOCTYPE edXML {dtd}>', "Về kết", "&e0;")
        assert refusal(read, xml.decode().encode(encoding)) == ("dtd",)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "piece", "count"),
    [
        ("", "<a>", 99),
        ("", "<a/>", 70_000),
        ("", "x", 9 << 20),
        ("<!--", "x", 1 << 20),
        ('<a b="', "x", 1 << 20),
    ],
)
def test_a_header_cannot_fill_the_memory(before, piece, count):
    assert refusal(read, f"<edXML>{before}{piece * count}".encode()) == ("too_complex",)


def test_other_files_are_told_from_damaged_ones():
    for other in (b"", PDF + b"<<", b"<html/>"):
        assert refusal(read, other) == ("not_edxml",)
    assert refusal(read, varied("UTF-8", "zlib"))[0] == "malformed"
    assert refusal(read, XML[:-9])[0] == refusal(read, varied("UTF-8", "TCVN"))[0] == "malformed"


def test_a_whole_code_in_the_number_does_not_get_its_notation_twice():
    assert replace(DOCUMENT, number="12/NQ-HĐND").code == "12/NQ-HĐND"


def test_every_identifier_in_one_recipient_is_a_recipient():
    given = varied("<edXML:To>", r"\g<0><edXML:OrganId>000.77.00.H99</edXML:OrganId>")
    assert {it.id for it in read(given).to} == {"000.77.00.H99", *(it.id for it in DOCUMENT.to)}


def with_text(name, text):
    return varied(f"(<edXML:{name}>)[^<]*", rf"\g<1>{text}")


def test_long_runs_of_spaces_are_read_in_time():
    spaces = " " * 100_000
    with processor_limit():
        subject = read(with_text("Subject", f"Về{spaces}phí \n {spaces}chợ")).subject
        undated = read(with_text("PromulgationDate", f"2020/01/01{spaces}a\nb"))
    assert subject == f"Về{spaces}phí chợ"
    assert (undated.issued, undated.warnings) == (None, ("edxml.value_dropped",))


def test_a_letter_keeps_no_more_than_thirty_marks():
    rule = "…" * 40
    assert read(with_text("Subject", "q" + "\u0301" * 99 + rule)).subject == (
        "q" + "\u0301" * 30 + rule
    )
