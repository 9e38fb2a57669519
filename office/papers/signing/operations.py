"""Signs and issues one paper. The slow work comes first, and one change then stores it all.

`pdf`, where it is a string, is the digest of a stored file.
"""

from io import BytesIO

from msgspec import Struct
from sqlalchemy import Connection, Engine, select

from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.kit.changes import change
from office.kit.files.content import read_stored_file, save_file
from office.kit.processes import apart
from office.papers.outgoing import operations
from office.papers.outgoing.issuers import seal_of
from office.papers.outgoing.series import COUNCIL, Allotment, body_of, next_number
from office.papers.outgoing.store import find_paper
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.signing.child_tasks import Occasion, sign_pdf
from office.papers.signing.keys.port import Key
from office.papers.signing.recorded import record_certificate
from office.papers.signing.stamps import Look, SigningCertificate, Stamp, issuing_stamps
from office.papers.signing.tables import pictures
from office.sessions.documents.pipeline.erasure import discard

SEAL = "seal"
TRIES = 5  # for a number that other offices keep taking


class SigningStep(Struct, frozen=True):
    """What is to be signed on the edition `pdf` of a paper; an `allotment` issues it."""

    paper: int
    pdf: str
    stamps: tuple[Stamp, ...]
    allotment: Allotment | None = None


def picture_key(person: str) -> str:
    return f"person:{person}"


def seal_key(issuer: str) -> str:
    return SEAL if seal_of(issuer) == COUNCIL else f"{SEAL}_{issuer}"


class Signing:
    """Signs and issues papers as one user at one time. The caller checks the user's rights."""

    def __init__(
        self, office: Engine, settings: Settings, acting_user: ActingUser, now: int
    ) -> None:
        self.office, self.settings, self.by, self.now = office, settings, acting_user, now

    def read(self, digest: str) -> bytes:
        return read_stored_file(self.settings, digest)

    def keep(self, content: bytes) -> str:
        return save_file(self.office, self.settings, BytesIO(content), self.now)

    def picture(self, connection: Connection, holder: str) -> bytes:
        digest = connection.scalar(select(pictures.c.file).filter_by(holder=holder))
        return self.read(digest) if digest else b""

    def task(self, paper_id: int, pdf: str) -> SigningStep:
        """Return what must be signed next on a paper. Refuse if its PDF is no longer `pdf`."""
        with self.office.connect() as connection:
            paper = find_paper(connection, paper_id, outgoing.c.pdf == pdf)
            if paper is not None and operations.awaits_seal(paper):
                return self._issuing(connection, paper, pdf)
            signer = operations.next_signer(connection, paper_id)
            if paper is None or paper.state != operations.State.SIGNING or signer is None:
                raise UserError("outgoing.moved_on")
            picture = self.picture(connection, picture_key(signer.person))
        return SigningStep(paper_id, pdf, (Stamp(signer.field, Look.PERSON, picture=picture),))

    def _issuing(self, connection: Connection, paper: OutgoingPaper, pdf: str) -> SigningStep:
        if paper.number:
            assert paper.day, "a number is taken together with its day"
            allotment = Allotment(paper.series, paper.number, paper.day, taken_as=paper.notation)
        else:
            allotment = next_number(
                connection, paper.series, localtime(self.now).date(), paper.drafter
            )
        stamps = issuing_stamps(
            allotment, self.picture(connection, seal_key(body_of(paper.series)))
        )
        return SigningStep(paper.id, pdf, stamps, allotment)

    def commit(
        self, task: SigningStep, pdf: bytes, presented: SigningCertificate | None = None
    ) -> bool:
        """Replace the paper's PDF by the signed one. Return False if its number was taken."""
        digest = self.keep(pdf)
        try:
            operations.check_signing(self.office, self.settings, task.paper)
            with change(self.office, self.by, self.now) as tx:
                if task.allotment:
                    operations.issue(tx, task.paper, task.allotment, digest)
                else:
                    operations.add_signature(tx, task.paper, task.stamps[0].field, task.pdf, digest)
                if presented:
                    record_certificate(tx, self.by.actor, presented, confirmed=True)
        except UserError as error:
            # It is validly signed, but bears another paper's number or was recalled meanwhile.
            discard(self.office, self.settings, [digest])
            if error.reason != "outgoing.number_taken":
                raise
            return False
        return True

    def sign(
        self,
        paper: int,
        pdf: str,
        key: Key,
        occasion: Occasion,
        presented: SigningCertificate | None = None,
    ) -> None:
        """Sign a paper's next step with a key that the hub can reach.

        If its number is taken meanwhile, it is signed again with the next.
        """
        for _ in range(TRIES):
            task = self.task(paper, pdf)
            result = apart(bytes, sign_pdf, self.read(pdf), task.stamps, key, occasion)
            if self.commit(task, result, presented):
                return
        raise UserError("signing.numbers_busy")
