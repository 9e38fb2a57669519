"""Documents and statuses are written as the standard has them, and read back."""

import random
import unicodedata
from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from lxml import etree
from msgspec.structs import replace

from office.papers.exchange.edxml.messages import (
    Attachment,
    Business,
    Hop,
    Organ,
    Purpose,
    Receiver,
    Replaced,
    Signer,
    Staff,
    document_id,
)
from office.papers.exchange.edxml.reader import read
from office.papers.exchange.edxml.statuses import StatusCode, moves_forward
from office.papers.exchange.edxml.writer import serialize_message, write
from tests.office.papers.exchange.edxml.samples import (
    DOCUMENT,
    PDF,
    STATUS,
    STATUS_XML,
    XML,
    refusal,
    varied,
    whole,
)


def outline(xml):
    filled = (one for one in etree.fromstring(xml).iter() if "".join(one.itertext()).strip())
    return [(one.prefix, one.tag, dict(one.attrib), (one.text or "").strip()) for one in filled]


@pytest.mark.parametrize("xml", [XML, STATUS_XML], ids=["document", "status"])
def test_another_parser_finds_our_package_equal_to_the_sample(xml):
    message = read(xml, strict=True)
    assert not message.extras
    assert outline(serialize_message(message)) == outline(xml)


def test_each_element_reaches_its_field():
    assert (DOCUMENT.code, DOCUMENT.type_name, DOCUMENT.priority) == ("12/NQ-HĐND", "Nghị quyết", 1)
    assert (DOCUMENT.issued, DOCUMENT.due) == (date(2026, 12, 8), date(2027, 1, 15))
    assert DOCUMENT.signer == Signer(competence="TM.", position="Chủ tịch", name="Nguyễn Văn Mẫu")
    assert DOCUMENT.hops == (Hop("000.01.00.H99", datetime(2026, 12, 8, 9, 30, tzinfo=UTC)),)
    assert DOCUMENT.attachments == (
        Attachment("12-NQ-HDND.pdf", PDF, "application/pdf", "Toàn văn"),
    )
    assert (STATUS.about, STATUS.code) == (DOCUMENT.cited, "03")


def test_all_fields_go_round_and_decomposed_letters_are_composed():
    full = replace(
        DOCUMENT,
        sender=replace(DOCUMENT.sender, telephone="0238", fax="0239"),
        content='<b>A & "B"</b> ]]>\nDòng hai',
        sphere="Toàn tỉnh",
        direction=True,
        copies=7,
        steering=2,
        task_codes=("NV1", "NV2"),
        application_type="1",
        type_code="18",
        type_detail="4",
        business=Business(paper=True, staff=Staff(email="a@hdnd.example", mobile="09")),
    )
    assert read(serialize_message(full)) == full
    assert read(unicodedata.normalize("NFD", serialize_message(full).decode()).encode()) == full
    typed = unicodedata.normalize("NFD", full.subject).replace(" ", "\x0b", 1) + "\0"
    assert serialize_message(replace(full, subject=typed)) == serialize_message(full)


@pytest.mark.parametrize("seed", range(5))
def test_order_does_not_matter(seed):
    for xml in (XML, STATUS_XML):
        root, chance = etree.fromstring(xml), random.Random(seed)
        for one in list(root.iter()):
            if not one.tag.endswith("ToPlaces"):
                one[:] = chance.sample(list(one), len(one))
        assert read(etree.tostring(root)) == read(xml)


@pytest.mark.parametrize("count", [0, 3])
def test_two_recipients_and_any_number_of_attachments(count):
    files = tuple(Attachment("a.pdf", PDF * one, "application/pdf") for one in range(count))
    sent = replace(DOCUMENT, to=(Organ("H99.02", "A"), Organ("H99.03", "B")), attachments=files)
    assert read(serialize_message(sent), strict=True) == sent


@pytest.mark.parametrize("name", ["From", "To", "Code", "Subject"])
@pytest.mark.parametrize("rest", ["", "<edXML:{}/>"])
def test_a_missing_element_is_named(name, rest):
    assert refusal(read, varied(whole(name), rest.format(name))) == ("missing", name)


@pytest.mark.parametrize(
    ("message", "element"),
    [
        (replace(DOCUMENT, subject=" ", to=()), "To, Subject"),
        (replace(DOCUMENT, issued=None), "PromulgationDate"),
        (replace(DOCUMENT, to=(Organ("../H99"),)), "OrganId"),
        (replace(DOCUMENT, sender=Organ("H" * 36)), "OrganId"),
        (replace(DOCUMENT, priority=5), "OtherInfo/Priority"),
        (replace(DOCUMENT, business=Business(purpose=Purpose.UPDATE)), "Bussiness/DocumentId"),
        (replace(DOCUMENT, answers=(), business=Business(purpose=Purpose.REVOKE)), "ResponseFor"),
        (replace(DOCUMENT, business=Business(purpose=Purpose.REPLACE)), "ReplacementInfo"),
        (replace(STATUS, code=StatusCode.REFUSED, description=""), "Description"),
    ],
)
def test_a_faulty_message_is_not_written(message, element):
    assert refusal(write, message, target := BytesIO())[1] == element
    assert not target.getvalue()


@pytest.mark.parametrize(
    "business",
    [
        Business(purpose=Purpose.REVOKE, about="x", reason="Gửi nhầm"),
        Business(
            purpose=Purpose.UPDATE,
            about="x",
            content_changed=True,
            receivers_changed=True,
            receivers=(Receiver("H1"), Receiver("H2", added=False)),
        ),
        Business(purpose=Purpose.REPLACE, replaces=(Replaced("x", ("H1", "H2")), Replaced("y"))),
    ],
)
def test_revoke_update_and_replace_in_either_spelling(business):
    xml = serialize_message(replace(DOCUMENT, business=business))
    assert b"BussinessDocType>%d<" % business.purpose in xml
    assert read(xml).business == read(varied("Bussiness", "Business", xml=xml)).business == business


def test_an_unknown_purpose_or_status_is_not_guessed():
    assert refusal(read, varied("DocType>0", "DocType>9")) == ("bad_value", "BussinessDocType", "9")
    assert refusal(read, varied(">03<", ">99<", xml=STATUS_XML)) == (
        "bad_value",
        "StatusCode",
        "99",
    )


@pytest.mark.parametrize("code", ["01", "02", "03", "04", "05", "06", "13", "15", "16"])
def test_every_status_goes_round_and_counts_once(code):
    status = read(varied(">03<", f">{int(code)}<", xml=STATUS_XML))
    assert read(serialize_message(status)).code == code
    assert moves_forward(None, status.code)
    assert not moves_forward(status.code, status.code)


def test_statuses_only_run_forward():
    def moves(pairs):
        return [moves_forward(*map(StatusCode, one.split(">"))) for one in pairs.split()]

    assert all(moves("01>02 01>03 03>04 03>05 01>06 01>13 06>13 13>15 13>16 16>05"))
    assert not any(moves("03>01 03>02 02>03 06>05 15>13 15>16 16>15 15>05"))


def test_unknown_elements_are_kept_and_written_where_they_stood():
    extra = '<v:Kho xmlns:v="urn:vendor" v:so="7"><v:Ke>A</v:Ke></v:Kho>'
    extra += "<edXML:ReplyFors>1</edXML:ReplyFors>"
    found = read(varied("(?=<edXML:Priority>)", extra, "(?=</edXML:edXMLHeader>)", "<Lạ/>"))
    assert len(found.extras) == 3
    assert read(serialize_message(found)) == found
    assert (
        etree.fromstring(serialize_message(found)).findtext(".//{*}OtherInfo/{urn:vendor}Kho/{*}Ke")
        == "A"
    )


def test_a_comma_in_the_notation_stays_in_the_id():
    key = document_id("H99", date(2026, 1, 2), "12/BC-VH,XH")
    found = read(serialize_message(replace(DOCUMENT, id=key, notation="BC-VH,XH")))
    assert (found.id, found.code) == ("H99,2026/01/02,12/BC-VH,XH", "12/BC-VH,XH")


@pytest.mark.parametrize(
    "mark",
    [
        {"secret": True},
        {"subject": "[MẬT] Về nhân sự"},
        {"sphere": "Tối mật"},
        {"content": "Độ mật: Tuyệt mật"},
    ],
)
def test_a_secret_is_not_written(mark):
    assert refusal(serialize_message, replace(DOCUMENT, **mark)) == ("secret",)


@pytest.mark.parametrize(
    "mark", ["<DoMat>Mật</DoMat>", "<SecretLevel>2</SecretLevel>", '<X IsSecret="true"/>']
)
def test_a_secret_is_refused_before_other_faults_and_leaves_no_file(mark, tmp_path):
    assert refusal(read, varied(whole("To"), mark), tmp_path) == ("secret",)
    assert refusal(read, varied(whole("To"), mark)[:-90], tmp_path) == ("secret",)
    assert not list(tmp_path.iterdir())


def test_secrecy_may_be_the_reason_for_a_refusal():
    status = replace(STATUS, code=StatusCode.REFUSED, description="Văn bản mật")
    assert read(serialize_message(status)) == status


@pytest.mark.parametrize(
    "subject", ["Mật độ xây dựng", "Về bảo vệ bí mật nhà nước", "OCOP (mật ong)"]
)
def test_words_about_secrets_are_no_mark(subject):
    xml = varied(
        DOCUMENT.subject, subject, whole("Content"), "<DoMat>Thường</DoMat><Secret>0</Secret>"
    )
    assert read(xml).subject == subject
