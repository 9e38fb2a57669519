"""A package's own XML signature is checked on arrival, and only informs."""

import re
from base64 import b64decode
from html import unescape

import pytest

from hub.settings import Settings
from office.papers.exchange.edxml.parser import NAMESPACE
from office.papers.exchange.edxml.writer import serialize_message
from office.papers.exchange.signature import LARGEST, Signature, Verdict, signature_of
from office.papers.exchange.simulator.signer import DS, with_signature
from office.papers.exchange.xml_signature import verify
from office.papers.signing.keys.file import trial_key
from office.papers.signing.report import Trust
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.edxml.samples import FILE
from tests.office.papers.exchange.post_helpers import LETTER, both
from tests.office.papers.registers.desk import read

__all__ = ["both"]
SIGNED = with_signature(serialize_message(LETTER), trial_key("Sở Y tế"))
OWN = re.search(rb"(?s)<ds:Signature[ >].*</ds:Signature>", SIGNED)[0]
CASES = {
    "whole": (SIGNED, Verdict.INTACT),
    "with junk around": (b"1212" + SIGNED + b"\0\0 end", Verdict.INTACT),
    "in UTF-16": (SIGNED.decode().encode("utf-16"), Verdict.INTACT),
    "header changed": (SIGNED.replace(b"2026/01/05", b"2026/01/06"), Verdict.CHANGED),
    "file changed": (SIGNED.replace(b">AAE=<", b">AAI=<"), Verdict.CHANGED),
    "another address": (SIGNED.replace(b'URI=""', b'URI="other.xml"'), Verdict.PARTIAL),
    "inside the subject": (
        SIGNED.replace(OWN, b"").replace(b"</edXML:Subject>", OWN + b"</edXML:Subject>"),
        Verdict.PARTIAL,
    ),
    "wrong namespace": (SIGNED.replace(DS.encode(), NAMESPACE.encode()), Verdict.UNREADABLE),
    "no certificate": (SIGNED.replace(b"X509Certificate", b"X509SKI"), Verdict.UNREADABLE),
}


@pytest.mark.parametrize("name", CASES)
def test_the_verdict(name, tmp_path):
    package, verdict = CASES[name]
    (file := tmp_path / "a.edxml").write_bytes(package)
    found = verify(file, Settings(data_dir=tmp_path))
    assert found.verdict is verdict
    named = ("Sở Y tế", Trust.TEST) if verdict is Verdict.INTACT else ("", Trust.UNKNOWN)
    assert (found.name, found.trust) == named


def test_a_signature_in_the_manner_of_the_national_systems_is_trusted_by_its_root(tmp_path):
    """Java's javax.xml.crypto made it: RSA with SHA-1, in a default namespace."""
    file, settings = FILE.with_stem("signed"), Settings(data_dir=tmp_path)
    assert verify(file, settings) == Signature(Verdict.INTACT, "So Mau", "So Mau", Trust.UNKNOWN)
    (root,) = re.findall("(?s)<X509Certificate>(.*)</X509Certificate>", file.read_text("utf-8"))
    settings.signing_roots_dir.mkdir(parents=True)
    (settings.signing_roots_dir / "root.cer").write_bytes(b64decode(unescape(root)))
    assert verify(file, settings).trust is Trust.TRUSTED


def test_a_large_package_is_not_loaded(tmp_path):
    (file := tmp_path / "a.edxml").write_bytes(SIGNED.ljust(LARGEST + 1))
    assert signature_of(file, Settings()) == Signature(Verdict.LARGE)


@pytest.mark.slow
@on_sqlite
def test_the_clerk_reads_it_and_the_readers_warnings(both, tmp_path):
    us = both[0]
    (tray := tmp_path / "axis" / us.code).mkdir()
    (tray / "1.edxml").write_bytes(SIGNED)
    (tray / "2.edxml").write_bytes(b"1212" + SIGNED.replace("đê".encode(), b"cau"))
    us.round()
    assert "gói tin khớp với nội dung Sở Y tế" in read(us.clerk, us.page_of(LETTER.subject))
    changed = read(us.clerk, us.page_of("V/v <b>cau</b>"))
    assert "gói tin không khớp" in changed
    assert "trước phần XML" in changed
