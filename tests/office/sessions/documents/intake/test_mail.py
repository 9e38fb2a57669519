"""Saved e-mails, as different mail programs write them."""

from base64 import b64encode
from io import BytesIO

import pytest
from PIL import Image

from office.sessions.documents.intake.mail.attachments import MAX_PARTS
from tests.office.sessions.documents.intake.archives_helpers import PDF, unpacked
from tests.office.sessions.documents.intake.files import zipped
from tests.office.sessions.documents.intake.mails import (
    attached,
    compound_file,
    eml,
    mailed,
    msg_attachment,
    msg_storage,
    part,
)

NAME = "Tờ trình.pdf"
FORWARD = "Content-Type: message/rfc822"


def picture(width, height):
    Image.new("1", (width, height)).save(made := BytesIO(), "PNG")
    return made.getvalue()


def word(raw):
    return f"=?UTF-8?B?{b64encode(raw).decode()}?="


@pytest.mark.parametrize(
    "parameter",
    [
        f'name="{word(NAME.encode())}"',
        f"name={word(NAME.encode())}",
        f'name="{word(NAME.encode()[:2])}\n\t{word(NAME.encode()[2:])}"',
        'name="=?windows-1258?Q?T=F5=CC_tri=CCnh?=.pdf"',
        'name="=?unknown?Q?T=E1=BB=9D_tr=C3=ACnh.pdf?="',
        "name*0*=utf-8''T%E1%BB;\n name*1*=%9D%20tr%C3%ACnh; name*2=.pdf",
        f'name="{NAME}"',
        f"name={NAME}",
        f'name="D:\\Kỳ họp\\{NAME}"',
    ],
)
def test_vietnamese_names_are_decoded(parameter, tmp_path):
    mail = eml(part(PDF, f"Content-Type: application/pdf; {parameter}"))
    assert unpacked(tmp_path, mail.replace(b"\n", b"\r\n")) == {NAME: PDF}


def test_forwarded_mails_and_zips_are_opened(tmp_path):
    forwarded = mailed({"a.pdf": PDF})
    for _ in range(5):
        forwarded = eml(f"{FORWARD}\n\n".encode() + forwarded)
    mail = eml(
        f"{FORWARD}\n\n".encode() + forwarded,
        part(mailed({"b.pdf": PDF}), FORWARD),
        attached("c.eml", mailed({"c.pdf": PDF})),
        attached("d.zip", zipped({"d.pdf": PDF})),
        attached("12/BC-UBND.pdf", PDF),
        part(PDF, "Content-Type: application/pdf"),
    )
    names = ["a.pdf", "b.pdf", "c.pdf", "d.pdf", "12-BC-UBND.pdf", "thư (6)"]
    assert unpacked(tmp_path, zipped({"thư.eml": mail})) == dict.fromkeys(names, PDF)


def test_logos_are_skipped_but_pages_in_the_text_are_taken(tmp_path):
    logo = picture(200, 80)
    mail = eml(
        part(b'<img src="cid:logo%40x"><img src="cid:page">', "Content-Type: text/html"),
        attached("logo.png", logo, "Content-ID: <logo@x>"),
        attached("banner.png", picture(2000, 600), how="inline"),
        attached("emblem.png", picture(1024, 1024), how="inline"),
        attached("image001.png", logo),
        attached("smime.p7s", b"0"),
        part(b"From: a@b.example", "Content-Type: application/pgp-signature"),
        attached("card.vcf", b"BEGIN:VCARD"),
        attached("page.png", picture(900, 1200), "Content-ID: <page>", how="inline"),
        attached("chart.png", logo, "Content-ID: <unused>"),
        attached("apple.pdf", PDF, how="inline"),
    )
    assert list(unpacked(tmp_path, mail)) == ["page.png", "chart.png", "apple.pdf"]


def test_a_mail_is_known_by_its_headers_and_a_memo_stays_a_text(tmp_path):
    starts = b"\xef\xbb\xbf", b"From - Thu Nov 05\n", b"X-Relay: a\n b\n" * 1000
    for start in starts:
        assert unpacked(tmp_path, start + mailed({NAME: PDF})) == {NAME: PDF}
    memo = {"memo.txt": b"From: Office\nTo: Chair\nSubject: Agenda\n\nPlease read."}
    assert unpacked(tmp_path, zipped(memo)) == memo


def test_what_cannot_be_taken_names_its_cause(tmp_path):
    files = {
        "plain.eml": b"From: a@b.example\n\nHello",
        "cut.eml": mailed({"whole.pdf": PDF, "half.pdf": PDF * 99})[:-200],
        "odd.eml": mailed(
            {"winmail.dat": b"\x78\x9f\x3e\x22", "smime.p7m": b"0\x82", "0.pdf": b""}
        ),
        "many.eml": eml(*[b"\n"] * MAX_PARTS),
        "1.eml": mailed({"2.eml": mailed({"3.eml": mailed({NAME: PDF})})}),
        "plain.msg": compound_file(msg_storage()),
        "cut.msg": compound_file(msg_storage())[:2000],
    }
    assert unpacked(tmp_path, zipped(files)) == {
        "plain.eml": "intake.empty_mail",
        "whole.pdf": PDF,
        "half.pdf": "intake.broken_mail",
        "winmail.dat": "intake.wrapped_mail",
        "smime.p7m": "intake.wrapped_mail",
        "0.pdf": "files.empty",
        "many.eml": "intake.large_mail",
        "3.eml": "intake.too_deep",
        "plain.msg": "intake.empty_mail",
        "cut.msg": "intake.broken_mail",
    }


def test_an_outlook_message_gives_its_own_and_forwarded_attachments(tmp_path):
    message = msg_storage(
        msg_attachment(NAME, PDF),
        msg_attachment("logo.png", picture(200, 80), hidden=True),
        msg_attachment("FW", msg_storage(msg_attachment("a.zip", zipped({"a.pdf": PDF})))),
    )
    assert unpacked(tmp_path, compound_file(message)) == {NAME: PDF, "a.pdf": PDF}
