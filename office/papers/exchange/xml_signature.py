"""Verifies a package's XML signature. It asks no server and opens no address that it names."""

import asyncio
import re
from base64 import b64decode
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from cryptography.x509 import load_der_x509_certificate
from lxml import etree
from pyhanko_certvalidator import ValidationContext
from signxml.algorithms import CanonicalizationMethod, DigestAlgorithm, SignatureMethod
from signxml.exceptions import InvalidSignature
from signxml.verifier import SignatureConfiguration, XMLVerifier

from hub.errors import UserError
from hub.settings import Settings
from office.papers.exchange.edxml.charset import repair_package
from office.papers.exchange.edxml.faults import Leniency
from office.papers.exchange.edxml.fields import FRAMES
from office.papers.exchange.edxml.parser import key_of
from office.papers.exchange.signature import LARGEST, Signature, Verdict
from office.papers.signing.pdf.certificates import is_test, load_chain, name_in, path_of, trust_of
from office.papers.signing.report import Trust

DS = "{http://www.w3.org/2000/09/xmldsig#}"
MOST_REFERENCES, MOST_CERTIFICATES = 4, 10
# The national systems sign with SHA-1.
METHODS = frozenset(entry for entry in SignatureMethod if not entry.name.startswith("HMAC"))


class _Verifier(XMLVerifier):
    def _c14n(self, nodes: Any, algorithm: Any, inclusive_ns_prefixes: Any = None) -> Any:
        """Canonicalize an element as if it were a root.

        In a default namespace, lxml adds a false xmlns="" below any other element.
        """
        if nodes.getparent() is not None:
            nodes = etree.fromstring(etree.tostring(nodes, with_tail=False), _parser())
        return super()._c14n(nodes, algorithm, inclusive_ns_prefixes)


def verify(package: Path, settings: Settings) -> Signature:
    """Return whether a package's signature is intact, who made it, and how far they are trusted."""
    try:
        return _verify(_whole(package), settings)
    except Exception:  # a parser that is fed any file raises anything
        return Signature(Verdict.UNREADABLE)


def _whole(package: Path) -> bytes:
    """Return the XML as the reader sees it: repaired, and with nothing outside the root."""
    with package.open("rb") as source:
        xml = b"".join(repair_package(source, LARGEST, Leniency()))
    root = re.findall(rb"<([\w:.-]+)", re.sub(rb"(?s)<!--.*?-->", b"", xml[:4096]))[0]
    return xml[: xml.index(b">", xml.rindex(b"</" + root)) + 1]


def _parser() -> Any:
    return etree.XMLParser(encoding="utf-8", huge_tree=True, resolve_entities=False)


def _verify(xml: bytes, settings: Settings) -> Signature:
    """Check the package's only signature. It is `PARTIAL` unless it covers the whole package."""
    (signature,) = etree.fromstring(xml, _parser()).iter(f"{DS}Signature")
    # It does not cover itself, so it must stand where the reader takes no text from it.
    if key_of(signature.getparent().tag) not in FRAMES:
        return Signature(Verdict.PARTIAL)
    references = [entry.get("URI") for entry in signature.iterfind(f"{DS}SignedInfo/{DS}Reference")]
    carried = signature.findall(f"{DS}KeyInfo/{DS}X509Data/{DS}X509Certificate")
    if "" not in references or len(references) > MOST_REFERENCES:
        return Signature(Verdict.PARTIAL)
    chain = load_chain(b64decode(entry.text) for entry in carried[:MOST_CERTIFICATES])
    certificate = next((entry for entry in chain if not entry.ca), chain[0])
    if not _is_intact(xml, certificate):
        return Signature(Verdict.CHANGED)
    trust = _trust(certificate, ValidationContext(**trust_of(settings, chain)))
    return Signature(
        Verdict.INTACT, name_in(certificate.subject), name_in(certificate.issuer), trust
    )


def _is_intact(xml: bytes, certificate: Any) -> bool:
    expected = SignatureConfiguration(
        expect_references=True,  # any number
        signature_methods=METHODS,
        digest_algorithms=frozenset(DigestAlgorithm),
        ignore_ambiguous_key_info=True,  # only the certificate's key is used
        verification_time=certificate.not_valid_before,  # its days are a matter of trust
        default_reference_c14n_method=CanonicalizationMethod.CANONICAL_XML_1_0,
    )
    key = load_der_x509_certificate(certificate.dump())
    try:
        _Verifier().verify(
            xml, x509_cert=key, parser=_parser(), validate_schema=False, expect_config=expected
        )
    except InvalidSignature:
        return False
    return True


def _trust(certificate: Any, context: ValidationContext) -> Trust:
    if is_test(certificate):
        return Trust.TEST
    if certificate.not_valid_after < datetime.now(UTC):
        return Trust.EXPIRED
    try:
        asyncio.run(path_of(certificate, context))
    except UserError:
        return Trust.UNKNOWN
    return Trust.TRUSTED
