"""One paper's way through signing: slow work first, then one change that takes all or nothing."""

from __future__ import annotations

from io import BytesIO
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import select

from hub.clock import localtime
from hub.errors import UserError
from office.documents.pipeline.erasure import discard
from office.kit.changes import change
from office.kit.files.content import read_stored_file, save_file
from office.kit.processes import apart
from office.outgoing import operations
from office.outgoing.issuers import seal_of
from office.outgoing.series import COUNCIL, Allotment, body_of, next_number
from office.outgoing.tables import outgoing
from office.signing.child_tasks import Occasion, sign_pdf
from office.signing.recorded import record
from office.signing.stamps import Look, SigningCertificate, Stamp, issuing_stamps
from office.signing.tables import pictures

if TYPE_CHECKING:
    from sqlalchemy import Connection, Engine, Row

    from hub.auth.audit import ActingUser
    from hub.settings import Settings
    from office.signing.keys.port import Key

SEAL = "seal"
TRIES = 5  # for a number that other offices keep taking


class Task(Struct, frozen=True):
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
    """Somebody who signs or issues just now. Their rights are for the caller to check."""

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

    def task(self, paper: int, pdf: str) -> Task:
        """Return the next step of a paper, if it is still the edition that was shown."""
        with self.office.connect() as connection:
            row = connection.execute(select(outgoing).filter_by(id=paper, pdf=pdf)).first()
            if row is not None and operations.awaits_seal(row):
                return self._issuing(connection, row)
            signer = operations.next_signer(connection, paper)
            if row is None or row.state != operations.State.SIGNING or signer is None:
                raise UserError("outgoing.moved_on")
            picture = self.picture(connection, picture_key(signer.person))
        return Task(paper, pdf, (Stamp(signer.field, Look.PERSON, picture=picture),))

    def _issuing(self, connection: Connection, row: Row[Any]) -> Task:
        if row.number:
            allotment = Allotment(row.series, row.number, row.day, taken_as=row.notation)
        else:
            allotment = next_number(connection, row.series, localtime(self.now).date(), row.drafter)
        stamps = issuing_stamps(allotment, self.picture(connection, seal_key(body_of(row.series))))
        return Task(row.id, row.pdf, stamps, allotment)

    def commit(self, task: Task, pdf: bytes, presented: SigningCertificate | None = None) -> bool:
        """Put the signed file in the place of the old one; False if its number was taken."""
        digest = self.keep(pdf)
        try:
            operations.check_signing(self.office, self.settings, task.paper)
            with change(self.office, self.by, self.now) as tx:
                if task.allotment:
                    operations.issue(tx, task.paper, task.allotment, digest)
                else:
                    operations.add_signature(tx, task.paper, task.stamps[0].field, task.pdf, digest)
                if presented:
                    record(tx, self.by.actor, presented, confirmed=True)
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
        """Take the next step of a paper with a key that the hub can reach."""
        for _ in range(TRIES):
            task = self.task(paper, pdf)
            result = apart(bytes, sign_pdf, self.read(pdf), task.stamps, key, occasion)
            if self.commit(task, result, presented):
                return
        raise UserError("signing.numbers_busy")
