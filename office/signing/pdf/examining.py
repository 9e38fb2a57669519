"""Reads the signatures of a PDF, and compares the file as it is with the file each has signed."""

from __future__ import annotations

import asyncio
from io import BytesIO
from typing import TYPE_CHECKING, Any

from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.ades.report import AdESFailure, AdESIndeterminate
from pyhanko.sign.diff_analysis import DEFAULT_DIFF_POLICY, DiffResult, ModificationLevel
from pyhanko.sign.fields import enumerate_sig_fields
from pyhanko.sign.validation import (
    DocumentSecurityStore,
    EmbeddedPdfSignature,
    SignatureCoverageLevel,
    async_validate_pdf_signature,
)
from pyhanko.sign.validation.generic_cms import extract_tst_data_iter
from pyhanko.sign.validation.settings import KeyUsageConstraints
from pyhanko_certvalidator import ValidationContext

from hub.meeting.rules.day_count import HALL_ZONE
from office.signing.pdf.certificates import SIGNING_USES, is_test, name_in, trust_of
from office.signing.report import Report, Signature, Since, Trust, Verdict, verdict_on

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from hub.settings import Settings

MOST_SIGNATURES = 50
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
    try:
        # Word writes cross-references of a kind that strict reading refuses.
        reader = PdfFileReader(BytesIO(pdf), strict=False)
        if reader.encrypted:
            return Report(Verdict.ENCRYPTED)
        pages = _count(reader)
        filled = {str(name): field for name, _, field in enumerate_sig_fields(reader, True)}
        if len(filled) > MOST_SIGNATURES:
            return Report(Verdict.BROKEN)
        found = [one for name in filled if (one := _one(reader, pdf, name, filled, settings))]
    except Exception:  # a parser that is fed any file raises anything
        return Report(Verdict.BROKEN)
    signatures = tuple(one for _, one in sorted(found, key=lambda pair: pair[0]))
    return Report(verdict_on(signatures), signatures, pages, "/DSS" in reader.root)


def _one(
    reader: Any, pdf: bytes, name: str, filled: dict[str, Any], settings: Settings
) -> tuple[int, Signature] | None:
    """Return a signature and its revision; nothing for a time stamp, which nobody has signed."""
    try:
        embedded = EmbeddedPdfSignature(reader, filled[name], name)
        if embedded.sig_object_type == "/DocTimeStamp":
            return None
        status, stamped = _status(embedded, settings)
        since = _since(embedded, pdf, filled) if status.intact and status.valid else Since.ALTERED
        return embedded.signed_revision, _described(embedded, status, stamped, since)
    except Exception:  # as above; one unreadable signature must not hide the others
        return reader.total_revisions, Signature(field=name, since=Since.UNREADABLE)


def _described(embedded: Any, status: Any, stamped: datetime | None, since: Since) -> Signature:
    own, when = embedded.signer_cert, stamped or status.signer_reported_dt
    trust = PROBLEMS.get(status.trust_problem_indic, Trust.UNKNOWN)
    if trust is Trust.TRUSTED and not status.trusted:
        trust = Trust.UNKNOWN
    return Signature(
        field=embedded.field_name,
        name=name_in(own.subject),
        organisation=name_in(own.subject, "organization_name"),
        issuer=name_in(own.issuer) or name_in(own.issuer, "organization_name"),
        time=when.astimezone(HALL_ZONE).isoformat(timespec="seconds") if when else "",
        time_stamped=stamped is not None,
        pages=_count(embedded.reader.get_historical_resolver(embedded.signed_revision)),
        trust=Trust.TEST if is_test(own) else trust,
        since=since,
    )


def _status(embedded: Any, settings: Settings) -> tuple[Any, datetime | None]:
    """Judge the certificate as of a trusted time stamp, and else as of now."""
    token = next(iter(extract_tst_data_iter(embedded.signer_info, signed=False)), None)
    if token is not None:
        then = token["encap_content_info"]["content"].parsed["gen_time"].native
        status = _validated(embedded, settings, then)
        if status.timestamp_validity and status.timestamp_validity.trusted:
            return status, then
    return _validated(embedded, settings, None), None


def _validated(embedded: Any, settings: Settings, moment: datetime | None) -> Any:
    trust = trust_of(settings) | {"moment": moment, "retroactive_revinfo": True}
    if "/DSS" in embedded.reader.root:
        context = DocumentSecurityStore.read_dss(embedded.reader).as_validation_context(trust)
    else:
        context = ValidationContext(**trust)
    check = async_validate_pdf_signature(embedded, context, key_usage_settings=USES, skip_diff=True)
    return asyncio.run(check)


def _since(embedded: Any, pdf: bytes, filled: dict[str, Any]) -> Since:
    reader, rest = embedded.reader, pdf[embedded.byte_range[2] + embedded.byte_range[3] :].strip()
    if embedded.coverage < SignatureCoverageLevel.ENTIRE_REVISION:
        return Since.OTHER
    if not rest:
        return Since.NOTHING
    if embedded.signed_revision == reader.total_revisions - 1 or not rest.endswith(b"%%EOF"):
        return Since.OTHER  # what was appended is no revision
    then = reader.get_historical_resolver(embedded.signed_revision)
    if _count(then) != _count(reader):
        return Since.PAGES
    difference = embedded.evaluate_modifications(DEFAULT_DIFF_POLICY)
    # pyHanko lets any form field be filled or added; an unsigned one could be laid over the text.
    if not isinstance(difference, DiffResult) or difference.changed_form_fields - filled.keys():
        return Since.OVERLAID if _notes(reader) > _notes(then) else Since.OTHER
    return _since_signing(difference, then, filled)


def _since_signing(difference: DiffResult, then: Any, filled: dict[str, Any]) -> Since:
    """Judge revisions that have added nothing but signatures and their proofs."""
    if difference.modification_level <= ModificationLevel.LTA_UPDATES:
        return Since.NOTHING
    later = [filled[name].get_object() for name in difference.changed_form_fields]
    if not later or any(_is_drawn_time_stamp(field) for field in later):
        return Since.OVERLAID
    kept = {name for name, _, _ in enumerate_sig_fields(then)}
    new = (filled[name].get_object() for name in difference.changed_form_fields - kept)
    return Since.STAMPS if any(map(_is_visible, new)) else Since.SIGNATURES


def _is_drawn_time_stamp(field: Any) -> bool:
    """Anybody can get a time stamp, so nobody answers for what one draws on the page."""
    return field["/V"].get("/Type") == "/DocTimeStamp" and _is_visible(field)


def _is_visible(field: Any) -> bool:
    if "/Rect" not in field:
        return True  # its widgets are elsewhere
    left, bottom, right, top = field["/Rect"]
    return bool(left != right and bottom != top)


def _count(pdf: Any) -> int:
    return sum(1 for _ in pages_in(pdf.root["/Pages"]))


def _notes(pdf: Any) -> int:
    return sum(len(page["/Annots"]) for page in pages_in(pdf.root["/Pages"]) if "/Annots" in page)


def pages_in(node: Any) -> Iterator[Any]:
    if "/Kids" not in node:
        yield node
        return
    for kid in node["/Kids"]:
        yield from pages_in(kid.get_object())
