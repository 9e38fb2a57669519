"""Checks a PDF that another program has signed against the file that it was given.

Our papers come with empty signature fields that are reserved for the signers, the number, the date
and the seal.
"""

from collections.abc import Collection, Sequence
from io import BytesIO
from itertools import groupby
from typing import Any

from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.fields import MDPPerm, enumerate_sig_fields

from hub.errors import UserError
from hub.settings import Settings
from office.papers.signing.child_tasks import AddedSignatures, Occasion, OutsideSignatures
from office.papers.signing.pdf.certificates import MAX_CHAIN, name_in, presented, require_fit
from office.papers.signing.pdf.inspection import examine
from office.papers.signing.pdf.pades import with_proofs
from office.papers.signing.pdf.revisions import Revisions
from office.papers.signing.pdf.structure import (
    annotations_of,
    area_of,
    overlaps,
    pages_in,
    widgets_of,
)
from office.papers.signing.report import DAMAGE
from office.papers.signing.stamps import Holder, Look, Stamp
from office.text.official.document import DATE_FIELD, NUMBER_FIELD, SEAL_FIELD, Signer

MAX_ADDED_BYTES = 8 * 2**20


def verify(
    original: bytes, pdf: bytes, stamps: Sequence[Stamp], occasion: Occasion
) -> AddedSignatures:
    """Refuse unless `pdf` is `original` with nothing added but the holder's valid signatures."""
    added = _valid_additions(original, pdf, {stamp.field for stamp in stamps}, occasion.settings)
    if stamps[0].look is Look.PERSON:
        _require_unlocked(added)
    elif not any(map(_is_visible, added)):
        raise UserError("signing.upload_invisible")
    chain = _fit_chain(added[0], occasion.holder, occasion.settings)
    if any(entry.signer_cert.dump() != chain[0].dump() for entry in added):
        raise UserError("signing.upload_several")
    complete = with_proofs(pdf, added[-1].pkcs7_content, chain, occasion.settings)
    return AddedSignatures(complete[len(original) :], tuple(entry.dump() for entry in chain))


def verify_outside(
    original: bytes, pdf: bytes, waiting: Sequence[Signer], settings: Settings
) -> OutsideSignatures:
    """Refuse unless `pdf` is `original` plus valid signatures that begin with the next signer's.

    Whatever follows the signers, such as a seal, is cut off: our seal must cover number and date.
    """
    if not pdf.startswith(original):
        is_ours = _identifier(pdf) == _identifier(original)
        raise UserError("signing.upload_resaved" if is_ours else "signing.upload_other")
    if pdf == original and not waiting:
        return OutsideSignatures()
    allowed = {SEAL_FIELD, *(signer.field for signer in waiting)}
    added = _valid_additions(original, pdf, allowed, settings)
    by_key = [list(group) for _, group in groupby(added, lambda entry: entry.signer_cert.dump())]
    chains: list[list[Any]] = []
    for signer, group in zip(waiting, by_key, strict=False):
        if chains and not Holder(signer.name).is_named(_name_of(group[0])):
            break
        chains.append(_fit_chain(group[0], Holder(signer.name), settings))
        _require_unlocked(group)
        _require_own_place(group, allowed - {signer.field})
    kept, left_out = by_key[: len(chains)], by_key[len(chains) :]
    if left_out:
        pdf = pdf[: _end_of(kept[-1][-1])] if kept else original
    for group, chain in zip(kept, chains, strict=True):
        pdf = with_proofs(pdf, group[-1].pkcs7_content, chain, settings)
    return OutsideSignatures(
        appended=pdf[len(original) :],
        certificates=tuple(presented(chain[0]) for chain in chains),
        left_out=tuple(_name_of(group[0]) for group in left_out),
    )


def has_reserved_fields(pdf: bytes) -> bool:
    """Return whether a PDF has our fields for number and date. They survive most resaving."""
    try:
        fields = enumerate_sig_fields(PdfFileReader(BytesIO(pdf), strict=False))
        return {NUMBER_FIELD, DATE_FIELD} <= {str(name) for name, _, _ in fields}
    except Exception:  # a parser that is fed any file raises anything
        return False


def _valid_additions(
    original: bytes, pdf: bytes, allowed: Collection[str], settings: Settings
) -> list[Any]:
    """Return the new signatures, the oldest first, after verifying them.

    Of our own fields, they may fill only those in `allowed`.
    """
    if not pdf or pdf == original:
        raise UserError("signing.upload_unsigned")
    if not pdf.startswith(original):
        raise UserError("signing.upload_other")
    if len(pdf) - len(original) > MAX_ADDED_BYTES:
        raise UserError("signing.upload_changed")
    try:
        added = _new_signatures(original, pdf, allowed)
        _require_valid(pdf, settings)
    except UserError:
        raise
    except Exception:  # as above
        raise UserError("signing.upload_damaged") from None
    return added


def _new_signatures(original: bytes, pdf: bytes, allowed: Collection[str]) -> list[Any]:
    """Return the signatures that follow `original`. Refuse any other change to it."""
    before = PdfFileReader(BytesIO(original), strict=False)
    after = PdfFileReader(BytesIO(pdf), strict=False)
    count = before.total_revisions
    # The same first bytes prove nothing if the appended part is a document of its own.
    if _revision_offsets(after)[:count] != _revision_offsets(before):
        raise UserError("signing.upload_other")
    added = [entry for entry in after.embedded_regular_signatures if entry.signed_revision >= count]
    if not added and b"/ByteRange" in pdf[len(original) :]:  # a signature that the form lacks
        raise UserError("signing.upload_damaged")
    if not Revisions(after, pdf).only_signed_after(count - 1):
        raise UserError("signing.upload_changed")
    if _empty_fields(before).difference(allowed, _empty_fields(after)):
        raise UserError("signing.upload_reserved")
    if not added:
        raise UserError("signing.upload_unsigned")
    return sorted(added, key=lambda entry: entry.signed_revision)


def _fit_chain(signature: Any, holder: Holder, settings: Settings) -> list[Any]:
    """Return a signature's certificates, or refuse if they may not sign for the holder."""
    chain = [signature.signer_cert, *signature.other_embedded_certs[:MAX_CHAIN]]
    require_fit(chain, holder, settings)
    return chain


def _require_unlocked(signatures: Sequence[Any]) -> None:
    """Refuse signatures that forbid the further ones which the paper still needs."""
    if any(entry.docmdp_level is MDPPerm.NO_CHANGES or entry.fieldmdp for entry in signatures):
        raise UserError("signing.upload_locked")


def _require_own_place(signatures: Sequence[Any], others: Collection[str]) -> None:
    """Refuse a signature in one of the `others` fields, or where number or date will stand."""
    if any(entry.field_name in others for entry in signatures):
        raise UserError("signing.upload_reserved")
    our_widgets = {
        widget.container_ref for entry in signatures for widget in widgets_of(entry.sig_field)
    }
    for page in pages_in(signatures[0].reader.root["/Pages"]):
        widgets = annotations_of(page)
        drawn = [widget for widget in widgets if widget.container_ref in our_widgets]
        reserved = [widget for widget in widgets if widget.get("/T") in (NUMBER_FIELD, DATE_FIELD)]
        if any(overlaps(widget, place) for widget in drawn for place in reserved):
            raise UserError("signing.upload_reserved")


def _require_valid(pdf: bytes, settings: Settings) -> None:
    """Refuse a PDF whose signatures are damaged or weak, or that has changed since."""
    report = examine(pdf, settings)
    if not report.signatures or any(entry.since in DAMAGE for entry in report.signatures):
        raise UserError("signing.upload_damaged")
    if not report.unchanged:
        raise UserError("signing.upload_changed")
    if any(entry.weak_digest for entry in report.signatures):
        raise UserError("signing.upload_weak")


def _revision_offsets(reader: Any) -> list[int]:
    return list(map(reader.xrefs.get_startxref_for_revision, range(reader.total_revisions)))


def _empty_fields(reader: Any) -> set[str]:
    return {str(name) for name, _, _ in enumerate_sig_fields(reader, filled_status=False)}


def _is_visible(signature: Any) -> bool:
    return any(area_of(widget, "/Rect") for widget in widgets_of(signature.sig_field))


def _end_of(signature: Any) -> int:
    """Return the length that the file had when this signature was complete."""
    return int(signature.byte_range[2] + signature.byte_range[3])


def _name_of(signature: Any) -> str:
    return name_in(signature.signer_cert.subject)


def _identifier(pdf: bytes) -> bytes:
    """Return the half of /ID that programs keep when they change a file, or b"" without one."""
    try:
        return bytes(PdfFileReader(BytesIO(pdf), strict=False).document_id[0])
    except Exception:  # as above
        return b""
