"""Reads the signatures of a PDF, and compares the file as it is with the file each has signed."""

import asyncio
from dataclasses import replace
from datetime import datetime
from io import BytesIO
from typing import Any

from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.ades.report import AdESFailure, AdESIndeterminate
from pyhanko.sign.fields import enumerate_sig_fields
from pyhanko.sign.validation import (
    DocumentSecurityStore,
    EmbeddedPdfSignature,
    async_validate_pdf_signature,
)
from pyhanko.sign.validation.generic_cms import async_validate_cms_signature, extract_tst_data_iter
from pyhanko.sign.validation.settings import KeyUsageConstraints
from pyhanko_certvalidator import ValidationContext
from pyhanko_certvalidator.policy_decl import DEFAULT_WEAK_HASH_ALGOS

from hub.meeting.rules.day_count import HALL_ZONE
from hub.settings import Settings
from office.papers.signing.pdf.certificates import (
    SIGNING_USES,
    is_test,
    missing_issuer,
    name_in,
    trust_of,
)
from office.papers.signing.pdf.revisions import Revisions
from office.papers.signing.pdf.structure import (
    first_revision,
    fits_file,
    has_unlisted_signature,
    is_time_stamp,
    page_count,
)
from office.papers.signing.report import (
    HARMLESS,
    Report,
    Signature,
    Since,
    Trust,
    Verdict,
    verdict_on,
)

MOST_SIGNATURES = 50
SHA1_FORM = "/adbe.pkcs7.sha1"  # it signs the file's SHA-1 digest, in place of the file
USES = KeyUsageConstraints(key_usage=SIGNING_USES)
PROBLEMS = {
    None: Trust.TRUSTED,
    AdESFailure.REVOKED: Trust.REVOKED,
    AdESIndeterminate.REVOKED_NO_POE: Trust.REVOKED,
    AdESIndeterminate.REVOKED_CA_NO_POE: Trust.REVOKED,
    AdESIndeterminate.EXPIRED: Trust.EXPIRED,
    AdESIndeterminate.OUT_OF_BOUNDS_NO_POE: Trust.EXPIRED,
    AdESIndeterminate.OUT_OF_BOUNDS_NOT_REVOKED: Trust.EXPIRED,
}


def examine(pdf: bytes, settings: Settings) -> Report:
    """Check every signature of a PDF, and return the report. It never raises for a bad file."""
    try:
        # Word writes cross-references of a kind that strict reading refuses.
        reader = PdfFileReader(BytesIO(pdf), strict=False)
        if reader.encrypted:
            return Report(Verdict.ENCRYPTED)
        pages = page_count(reader)
        filled = {str(name): field for name, _, field in enumerate_sig_fields(reader, True)}
        if len(filled) > MOST_SIGNATURES:
            return Report(Verdict.BROKEN)
        revisions, trust = Revisions(reader, pdf), trust_of(settings)
        checked = (
            _check_field(reader, pdf, name, entry, revisions, trust)
            for name, entry in filled.items()
        )
        results = [entry for entry in checked if entry]
        if not results and has_unlisted_signature(reader, pdf):
            return Report(Verdict.DAMAGED, pages=pages)
    except Exception:  # a parser that is fed any file raises anything
        return Report(Verdict.BROKEN)
    signatures = tuple(signature for _, signature in sorted(results, key=lambda pair: pair[0]))
    return Report(verdict_on(signatures), signatures, pages, "/DSS" in reader.root)


def _check_field(
    reader: Any, pdf: bytes, name: str, field: Any, revisions: Revisions, trust: dict[str, Any]
) -> tuple[int, Signature] | None:
    """Check one signature field, and return its revision and the result.

    Return None for a time stamp, which nobody has signed.
    """
    try:
        value = field.get_object()["/V"]
        if not fits_file(value, pdf):
            return reader.total_revisions, Signature(field=name, since=Since.REWRITTEN)
        embedded = EmbeddedPdfSignature(reader, field, name)
        if is_time_stamp(value):
            return None
        embedded.signed_revision = max(embedded.signed_revision, first_revision(reader))
        status, stamped = _status(embedded, trust)
        since = revisions.since(embedded) if status.intact else Since.ALTERED
        if not status.valid and since in HARMLESS:
            since = Since.INVALID
        described = _describe(embedded, status, stamped, since, trust["other_certs"])
        return embedded.signed_revision, described
    except Exception:  # as above; one unreadable signature must not hide the others
        return reader.total_revisions, Signature(field=name, since=Since.UNREADABLE)


def _describe(
    embedded: Any, status: Any, stamped: datetime | None, since: Since, listed: list[Any]
) -> Signature:
    certificate, when = embedded.signer_cert, stamped or embedded.self_reported_timestamp
    trust = PROBLEMS.get(status.trust_problem_indic, Trust.UNKNOWN)
    is_weak = embedded.md_algorithm in DEFAULT_WEAK_HASH_ALGOS or _has_sha1_form(embedded)
    if trust is Trust.TRUSTED and (is_weak or not status.trusted):
        trust = Trust.UNKNOWN
    missing, url = "", ""
    if trust is Trust.UNKNOWN and not is_test(certificate):
        missing, url = missing_issuer(certificate, listed, embedded.other_embedded_certs)
    return Signature(
        field=embedded.field_name,
        name=name_in(certificate.subject),
        organisation=name_in(certificate.subject, "organization_name"),
        issuer=name_in(certificate.issuer) or name_in(certificate.issuer, "organization_name"),
        time=when.astimezone(HALL_ZONE).isoformat(timespec="seconds") if when else "",
        time_stamped=stamped is not None,
        pages=page_count(embedded.reader.get_historical_resolver(embedded.signed_revision)),
        trust=Trust.TEST if is_test(certificate) else trust,
        since=since,
        missing_issuer=missing,
        missing_issuer_url=url,
        weak_digest=is_weak,
    )


def _status(embedded: Any, trust: dict[str, Any]) -> tuple[Any, datetime | None]:
    """Validate a signature as of its trusted time stamp, or else as of now.

    Return pyHanko's status, and the time of the stamp if one was used.
    """
    token = next(iter(extract_tst_data_iter(embedded.signer_info, signed=False)), None)
    if token is not None and not _has_sha1_form(embedded):
        then = token["encap_content_info"]["content"].parsed["gen_time"].native
        status = _validate_at(embedded, trust, then)
        if status.timestamp_validity and status.timestamp_validity.trusted:
            return status, then
    return _validate_at(embedded, trust, None), None


def _validate_at(embedded: Any, trust: dict[str, Any], moment: datetime | None) -> Any:
    """Return pyHanko's status of a signature at a moment, using the proofs in the file."""
    trust = trust | {"moment": moment, "retroactive_revinfo": True}
    if "/DSS" in embedded.reader.root:
        context = DocumentSecurityStore.read_dss(embedded.reader).as_validation_context(trust)
    else:
        context = ValidationContext(**trust)
    if _has_sha1_form(embedded):
        return _validate_sha1_form(embedded, context)
    check = async_validate_pdf_signature(embedded, context, key_usage_settings=USES, skip_diff=True)
    return asyncio.run(check)


def _has_sha1_form(embedded: Any) -> bool:
    return bool(embedded.sig_object.get("/SubFilter") == SHA1_FORM)


def _validate_sha1_form(embedded: Any, context: ValidationContext) -> Any:
    """Return the status of a signature in Acrobat's old form, which pyHanko does not know."""
    embedded.compute_integrity_info(skip_diff=True)
    signed = embedded.signed_data
    status = asyncio.run(
        async_validate_cms_signature(signed, validation_context=context, key_usage_settings=USES)
    )
    fits = signed["encap_content_info"]["content"].native == embedded.compute_digest("sha1")
    return replace(status, intact=status.intact and fits)
