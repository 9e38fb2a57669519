"""Takes the signatures of an uploaded paper that was signed in another program."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.auth.audit import ActingUser
from hub.errors import UserError
from office.kit.changes import change
from office.kit.jobs import Outcome
from office.kit.processes import apart
from office.official.document import Signer
from office.outgoing.operations import State, add_signatures, check_signing, waiting_signers
from office.registers.books import OUT
from office.signing.child_tasks import OutsideSignatures, outside_signatures
from office.signing.operations import Signing
from office.signing.recorded import find_doubt, record
from office.signing.stamps import Holder

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Row

    from office.kit.changes import Change
    from office.kit.jobs import Job
    from office.signing.stamps import SigningCertificate


def check_upload(job: Job, paper: Row[Any], pdf: bytes) -> Callable[[Change], Outcome] | None:
    """Verify an upload, and return the step that takes its signatures. None if it is not ours."""
    signing = Signing(job.office, job.settings, ActingUser(job.owner or "", ""), job.now)
    original, waiting = signing.read(paper.pdf), _waiting_signers(job, paper.id)
    added = apart(
        OutsideSignatures | None, outside_signatures, original, pdf, waiting, job.settings
    )
    if added is None:
        return None
    signed = dict(zip(waiting, added.certificates, strict=False))
    if paper.state == State.SIGNED:
        raise UserError("signing.upload_needless")
    # Nobody can sign on the page once the paper has its number.
    if paper.state == State.NUMBERED and (missing := waiting[len(signed) :]):
        raise UserError("signing.upload_incomplete", name=missing[0].name)
    for signer, certificate in signed.items():
        _require_theirs(signing, signer, certificate)
    check_signing(job.office, job.settings, paper.id)
    digest = signing.keep(original + added.appended)
    return partial(_take, paper, signed, digest, added.left_out)


def _waiting_signers(job: Job, paper: int) -> list[Signer]:
    with job.office.connect() as connection:
        rows = waiting_signers(connection, paper)
    return [Signer(row.field, row.capacity, row.name, row.person) for row in rows]


def _require_theirs(signing: Signing, signer: Signer, certificate: SigningCertificate) -> None:
    """Leave a doubtful certificate to be confirmed. Without an account, only the name counts."""
    office, holder = signing.office, Holder(signer.name)
    if signer.person and find_doubt(office, signing.settings, signer.person, holder, certificate):
        with change(office, signing.by, signing.now) as tx:
            record(tx, signer.person, certificate, confirmed=False)
        raise UserError("signing.upload_unconfirmed", serial=certificate.serial, name=signer.name)


def _take(
    paper: Row[Any],
    signed: dict[Signer, SigningCertificate],
    digest: str,
    left_out: tuple[str, ...],
    tx: Change,
) -> Outcome:
    add_signatures(tx, paper.id, [signer.field for signer in signed], paper.pdf, digest)
    for signer, certificate in signed.items():
        if signer.person:
            record(tx, signer.person, certificate, confirmed=True)
    key = "signing.upload_taken_without" if left_out else "signing.upload_taken"
    return Outcome(key, {"names": ", ".join(left_out)}, link=f"{OUT}/{paper.id}")
