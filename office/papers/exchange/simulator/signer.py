"""Signs a package as the national systems do, for made-up senders. Our own packages have none."""

from office.papers.exchange.edxml.parser import NAMESPACE
from office.papers.signing.keys.file import FileKey

DS = "http://www.w3.org/2000/09/xmldsig#"


def with_signature(package: bytes, key: FileKey) -> bytes:
    """Return a package with an enveloped signature in its header; the key is a test key."""
    from cryptography.hazmat.primitives.serialization.pkcs12 import load_key_and_certificates
    from lxml import etree
    from signxml.algorithms import CanonicalizationMethod
    from signxml.signer import XMLSigner

    root = etree.fromstring(package)
    header = next(root.iter(f"{{{NAMESPACE}}}edXMLHeader"))
    etree.SubElement(header, f"{{{DS}}}Signature", Id="placeholder", nsmap={"ds": DS})
    private, certificate, _ = load_key_and_certificates(key.content, None)
    exclusive = CanonicalizationMethod.EXCLUSIVE_XML_CANONICALIZATION_1_0
    signer = XMLSigner(signature_algorithm="ecdsa-sha256", c14n_algorithm=exclusive)
    signed = signer.sign(root, key=private, cert=[certificate])  # type: ignore[arg-type]
    return bytes(etree.tostring(signed, encoding="utf-8"))
