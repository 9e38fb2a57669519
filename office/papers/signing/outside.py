"""Takes the signatures of an uploaded paper that was signed in another program."""

from collections.abc import Callable
from functools import partial

from hub.auth.audit import ActingUser
from hub.errors import UserError
from office.kit.changes import Change, change
from office.kit.jobs import Job, Outcome
from office.kit.processes import apart
from office.papers.outgoing.operations import State, add_signatures, check_signing, waiting_signers
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.registers.books import OUT
from office.papers.signing.child_tasks import OutsideSignatures, outside_signatures
from office.papers.signing.operations import Signing
from office.papers.signing.recorded import find_doubt, record_certificate
from office.papers.signing.stamps import Holder, SigningCertificate
from office.text.official.document import Signer


def check_upload(job: Job, paper: OutgoingPaper, pdf: bytes) -> Callable[[Change], Outcome] | None:
    """Verify an uploaded PDF, and return the step that takes its signatures.

    Return None if the file is none of our papers.
    """
    signing = Signing(job.office, job.settings, ActingUser(job.owner or "", ""), job.now)
    assert paper.pdf, "the hook is called only for a paper with a PDF"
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
        _require_own_certificate(signing, signer, certificate)
    check_signing(job.office, job.settings, paper.id)
    digest = signing.keep(original + added.appended)
    return partial(_take_signatures, paper.id, paper.pdf, signed, digest, added.left_out)


def _waiting_signers(job: Job, paper: int) -> list[Signer]:
    with job.office.connect() as connection:
        waiting = waiting_signers(connection, paper)
    return [Signer(signer.field, signer.capacity, signer.name, signer.person) for signer in waiting]


def _require_own_certificate(
    signing: Signing, signer: Signer, certificate: SigningCertificate
) -> None:
    """Refuse a certificate that may not be the signer's, and record it for the clerk to confirm.

    For a signer without an account, only the name counts.
    """
    office, holder = signing.office, Holder(signer.name)
    if signer.person and find_doubt(office, signing.settings, signer.person, holder, certificate):
        with change(office, signing.by, signing.now) as tx:
            record_certificate(tx, signer.person, certificate, confirmed=False)
        raise UserError("signing.upload_unconfirmed", serial=certificate.serial, name=signer.name)


def _take_signatures(
    paper_id: int,
    old_digest: str,
    signed: dict[Signer, SigningCertificate],
    digest: str,
    left_out: tuple[str, ...],
    tx: Change,
) -> Outcome:
    """Replace the paper's PDF by the signed one, and record the signers' certificates.

    `left_out` names those whose later signatures were cut off, for the message to the user.
    """
    add_signatures(tx, paper_id, [signer.field for signer in signed], old_digest, digest)
    for signer, certificate in signed.items():
        if signer.person:
            record_certificate(tx, signer.person, certificate, confirmed=True)
    key = "signing.upload_taken_without" if left_out else "signing.upload_taken"
    return Outcome(key, {"names": ", ".join(left_out)}, link=f"{OUT}/{paper_id}")
