"""Makes certificates and signed PDFs of the shape that government offices send."""

import re
from datetime import UTC, datetime, timedelta
from functools import cache
from io import BytesIO

from asn1crypto import keys, x509
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.hashes import SHA1, SHA256
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    PublicFormat,
)
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.pdf_utils.writer import PageObject, PdfFileWriter, copy_into_new_writer
from pyhanko.sign.fields import SigFieldSpec
from pyhanko.sign.signers import ExternalSigner, PdfSignatureMetadata, PdfSigner
from pyhanko_certvalidator.registry import SimpleCertificateStore

ISSUERS = {"root": "root", "issuer": "root", "leader": "issuer"}


@cache
def key_of(name):
    return rsa.generate_private_key(65537, 2048)


@cache
def certificate(name):
    """Signed with SHA-1, as in the Cipher Committee's first generation."""
    issuer, is_ca, now = ISSUERS[name], name != "leader", datetime.now(UTC)
    address = {"uniform_resource_identifier": f"http://ca.example/{issuer}.crt"}
    extensions = {
        "basic_constraints": {"ca": is_ca},
        "key_usage": {"key_cert_sign" if is_ca else "non_repudiation"},
        "authority_information_access": [
            {"access_method": "ca_issuers", "access_location": address}
        ],
    }
    public = key_of(name).public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    days = {"not_before": now - timedelta(9), "not_after": now + timedelta(9)}
    body = x509.TbsCertificate(
        {
            "version": "v3",
            "serial_number": list(ISSUERS).index(name) + 1,
            "signature": {"algorithm": "sha1_rsa"},
            "issuer": x509.Name.build({"common_name": issuer}),
            "subject": x509.Name.build({"common_name": name}),
            "validity": {end: {"general_time": day} for end, day in days.items()},
            "subject_public_key_info": keys.PublicKeyInfo.load(public),
            "extensions": [{"extn_id": it, "extn_value": extensions[it]} for it in extensions],
        }
    )
    value = key_of(issuer).sign(body.dump(), padding.PKCS1v15(), SHA1())
    return x509.Certificate(
        {
            "tbs_certificate": body,
            "signature_algorithm": body["signature"],
            "signature_value": value,
        }
    )


class Leader(ExternalSigner):
    """Embeds only its own certificate. `raw` replaces the RSA operation."""

    def __init__(self, raw=None):
        super().__init__(certificate("leader"), SimpleCertificateStore())
        self.raw = raw

    async def async_sign_raw(self, data, digest_algorithm, dry_run=False):
        if self.raw:
            return self.raw(data)
        digest = SHA1() if digest_algorithm == "sha1" else SHA256()
        return key_of("leader").sign(data, padding.PKCS1v15(), digest)


def parsed(source):
    return generic.read_object(BytesIO(f"{source} ".encode()), generic.Reference(0))


def written(writer):
    writer.write(made := BytesIO())
    return made.getvalue()


def paper():
    writer = PdfFileWriter(stream_xrefs=False)
    text = generic.StreamObject(stream_data=b"BT /F 12 Tf 90 550 Td (50 percent) Tj ET")
    fonts = parsed("<</Font <</F <</Type /Font /Subtype /Type1 /BaseFont /Helvetica>> >> >>")
    writer.insert_page(
        PageObject(writer.add_object(text), (0, 0, 595, 842), writer.add_object(fonts))
    )
    return written(writer)


def sign(pdf, name, change=lambda _: None, box=(350, 80, 550, 200), raw=None, **options):
    """Sign in a new visible field, in one revision with whatever `change` does."""
    update = IncrementalPdfFileWriter(BytesIO(pdf), strict=False)
    change(update)
    about, field = PdfSignatureMetadata(name, **options), SigFieldSpec(name, box=box)
    return PdfSigner(about, Leader(raw), new_field_spec=field).sign_pdf(update).getvalue()


def size_of(pdf):
    return int(re.findall(rb"/Size (\d+)", pdf)[-1])


def with_revision(pdf, size, number=0, generation=65535, body=b""):
    """Append a revision that sets /Size, and frees an object number or gives it a body."""
    previous, root = int(pdf.split()[-2]), re.findall(rb"/Root \d+ 0 R", pdf)[-1]
    offset, use = (len(pdf), b"n") if body else (0, b"f")
    table = b"xref\n%d 1\n%010d %05d %s \n" % (number, offset, generation, use)
    trailer = b"trailer\n<</Size %d /Prev %d %s>>\n" % (size, previous, root)
    return pdf + body + table + trailer + b"startxref\n%d\n%%%%EOF\n" % len(pdf + body)


def saved_again(pdf, *dropped):
    """Rewrite a file as a compressor does, without these entries of its catalogue."""
    writer = copy_into_new_writer(PdfFileReader(BytesIO(pdf)))
    for key in dropped:
        del writer.root[key]
    return written(writer)
