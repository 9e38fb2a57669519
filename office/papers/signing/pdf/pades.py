"""Makes a PAdES signature in two steps, between which any key signs a few bytes.

`prepare` returns those bytes, and `finish` embeds the key's signature of them. A time stamp is
something else: a server's proof of when it was signed.
"""

import asyncio
import hashlib
from collections.abc import Callable, Sequence
from io import BytesIO
from typing import Any

from aiohttp import ClientError, ClientSession
from asn1crypto import cms
from asn1crypto.x509 import Certificate
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.misc import PdfError
from pyhanko.sign.fields import SigSeedSubFilter
from pyhanko.sign.general import SigningError, find_unique_cms_attribute
from pyhanko.sign.signers import ExternalSigner, SignatureObject
from pyhanko.sign.signers.cms_embedder import PdfCMSEmbedder, SigIOSetup, SigObjSetup
from pyhanko.sign.signers.pdf_byterange import PreparedByteRangeDigest
from pyhanko.sign.timestamps import TimestampRequestError
from pyhanko.sign.timestamps.aiohttp_client import HTTPTimeStamper
from pyhanko.sign.validation import DocumentSecurityStore
from pyhanko.sign.validation.generic_cms import validate_sig_integrity, validate_tst_signed_data
from pyhanko_certvalidator import ValidationContext
from pyhanko_certvalidator.fetchers.aiohttp_fetchers import AIOHttpFetcherBackend
from pyhanko_certvalidator.registry import SimpleCertificateStore

from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.papers.signing.child_tasks import PreparedSignature
from office.papers.signing.keys.file import trial_key
from office.papers.signing.pdf.appearance import draw_into
from office.papers.signing.pdf.certificates import is_test, load_chain, name_in, path_of, trust_of
from office.papers.signing.pdf.client import open_session
from office.papers.signing.stamps import Stamp

DIGEST = "sha256"
SECONDS = 10  # for each answer of a time or revocation server
ROOM, ROOM_FOR_TIME = 3000, 12_000  # bytes beside the certificates


class Update(IncrementalPdfFileWriter):
    """Appends to a PDF/A-1 file without touching its version, Info and XMP, which must agree."""

    def ensure_output_version(self, version: Any) -> None:
        pass

    def _update_meta(self) -> None:
        pass


def prepare(
    pdf: bytes, stamp: Stamp, chain: Sequence[Certificate], now: int, settings: Settings
) -> PreparedSignature:
    """Draw the stamp, leave room for the signature, and return what the key must sign."""
    when = localtime(now).replace(microsecond=0)
    room = ROOM + sum(len(entry.dump()) for entry in chain)
    room += ROOM_FOR_TIME if settings.signing_time_url else 0
    try:
        update = Update(BytesIO(pdf), strict=False)  # another program may have signed before
        steps = PdfCMSEmbedder().write_cms(stamp.field, update, existing_fields_only=True)
        field = next(steps).get_object()
    except SigningError, PdfError:
        raise UserError("signing.no_field", field=stamp.field) from None
    draw_into(update, field, stamp, chain[0], when)
    name, kind = name_in(chain[0].subject), SigSeedSubFilter.PADES
    steps.send(SigObjSetup(SignatureObject(when, kind, name, bytes_reserved=2 * room)))
    digest, output = steps.send(SigIOSetup(DIGEST))
    wanted = _signer(chain).signed_attrs(digest.document_digest, DIGEST, use_pades=True)
    gap = digest.reserved_region_start, digest.reserved_region_end
    return PreparedSignature(output.getvalue()[len(pdf) :], gap, asyncio.run(wanted).dump())


def finish(
    pdf: bytes,
    half: PreparedSignature,
    signature: bytes,
    chain: Sequence[Certificate],
    settings: Settings,
) -> bytes:
    """Return the PDF with the signature, and with the time and the proofs that are configured."""
    output = BytesIO(pdf + half.appended)
    asyncio.run(_finish(output, half, _signer(chain, signature), settings))
    return output.getvalue()


def with_proofs(
    pdf: bytes, signature: bytes, chain: Sequence[Certificate], settings: Settings
) -> bytes:
    """Check another program's signature for revocation and add the proofs, if configured."""
    if not settings.signing_long_term or is_test(chain[0]):
        return pdf
    output = BytesIO(pdf)

    async def add() -> None:
        async with open_session(SECONDS) as session:
            await _add_proofs(session, output, signature, [chain[0]], trust_of(settings, chain))

    asyncio.run(add())
    return output.getvalue()


def check_time_server(settings: Settings) -> None:
    chain = load_chain(trial_key("").chain())
    signer = _signer(chain, b"test")

    async def request() -> None:
        attributes = await signer.signed_attrs(bytes(32), DIGEST, use_pades=True)
        async with open_session(SECONDS) as session:
            await _with_time(session, signer, attributes, settings)

    asyncio.run(request())


def _signer(chain: Sequence[Certificate], signature: bytes = b"") -> ExternalSigner:
    return ExternalSigner(chain[0], SimpleCertificateStore.from_certs(chain), signature)


async def _finish(
    output: BytesIO, half: PreparedSignature, signer: Any, settings: Settings
) -> None:
    """Verify the key's signature and embed it, with a time stamp and proofs if configured."""
    attributes, certificate = cms.CMSAttributes.load(half.attributes), signer.signing_cert
    digest = find_unique_cms_attribute(attributes, "message_digest").native
    signed = await signer.async_sign_prescribed_attributes(DIGEST, attributes)
    info = signed["content"]["signer_infos"][0]
    if not all(validate_sig_integrity(info, certificate, "data", digest)):
        raise UserError("signing.wrong_signature")
    vouched, known = [certificate], list(signer.cert_registry)
    async with open_session(SECONDS) as session:
        if settings.signing_time_url and not is_test(certificate):
            signed, clock, more = await _with_time(session, signer, attributes, settings)
            vouched, known = [certificate, clock], [*known, *more]
        contents = PreparedByteRangeDigest(digest, *half.gap).fill_with_cms(output, signed)
        if settings.signing_long_term and not is_test(certificate):
            await _add_proofs(session, output, contents, vouched, trust_of(settings, known))


async def _with_time(
    session: ClientSession, signer: Any, attributes: Any, settings: Settings
) -> tuple[Any, Certificate, list[Certificate]]:
    """Return the signature with a time stamp, the server's certificate and those it sent along."""
    server = HTTPTimeStamper(settings.signing_time_url, timeout=SECONDS, session=session)
    try:
        signed = await signer.async_sign_prescribed_attributes(
            DIGEST, attributes, timestamper=server
        )
        info = signed["content"]["signer_infos"][0]
        token = find_unique_cms_attribute(info["unsigned_attrs"], "signature_time_stamp_token")
        context, imprint = ValidationContext(**trust_of(settings)), _imprint_of(info)
        result = await validate_tst_signed_data(token["content"], context, imprint)
    except TimestampRequestError, ClientError, OSError, ValueError:
        raise UserError("signing.time_away") from None
    if not (result["intact"] and result["valid"]) or result["trust_problem_indic"]:
        raise UserError("signing.time_untrusted")
    return signed, result["signing_cert"], list(result["validation_path"])


def _imprint_of(info: Any) -> Callable[[str], bytes]:
    """Return a function that hashes the signature's value, as a time stamp must cover it."""
    return lambda algorithm: hashlib.new(algorithm, info["signature"].native).digest()


async def _add_proofs(
    session: ClientSession,
    output: BytesIO,
    contents: bytes,
    vouched: list[Certificate],
    trust: dict[str, Any],
) -> None:
    """Ask the authorities whether the certificates are revoked, and embed their answers."""
    fetchers = AIOHttpFetcherBackend(session, SECONDS).get_fetchers()
    context = ValidationContext(
        **trust, allow_fetching=True, fetchers=fetchers, revocation_mode="hard-fail"
    )
    paths = [await path_of(entry, context) for entry in vouched]
    update: Any = Update(output, strict=False)
    DocumentSecurityStore.supply_dss_in_writer(
        update, contents, paths=paths, validation_context=context
    )
    update.write_in_place()
