"""One paper's way through signing: slow work first, then one change that takes all or nothing."""

from __future__ import annotations

from io import BytesIO
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.documents.pipeline.erasing import discard
from office.kit.apart import apart
from office.kit.changes import change
from office.kit.files.content import read_kept, save_file
from office.outgoing import flow
from office.outgoing.series import Allotment, next_number
from office.outgoing.tables import outgoing
from office.signing.recorded import record
from office.signing.signing import Occasion, signed
from office.signing.stamps import Look, Presented, Stamp, issuing_stamps
from office.signing.tables import pictures

if TYPE_CHECKING:
    from sqlalchemy import Connection, Engine, Row

    from hub.auth.audit import By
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


class Signing:
    """Somebody who signs or issues just now. Their rights are for the caller to check."""

    def __init__(self, office: Engine, settings: Settings, by: By, now: int) -> None:
        self.office, self.settings, self.by, self.now = office, settings, by, now

    def read(self, digest: str) -> bytes:
        return read_kept(self.settings, digest)

    def keep(self, content: bytes) -> str:
        return save_file(self.office, self.settings, BytesIO(content), self.now)

    def picture(self, connection: Connection, holder: str) -> bytes:
        digest = connection.scalar(select(pictures.c.file).filter_by(holder=holder))
        return self.read(digest) if digest else b""

    def task(self, paper: int, pdf: str) -> Task:
        """Return the next step of a paper, if it is still the edition that was shown."""
        with self.office.connect() as connection:
            row = connection.execute(select(outgoing).filter_by(id=paper, pdf=pdf)).first()
            if row is not None and row.state == flow.State.SIGNED:
                return self._issuing(connection, row)
            signer = flow.next_signer(connection, paper)
            if row is None or row.state != flow.State.SIGNING or signer is None:
                raise Refused("outgoing.moved_on")
            picture = self.picture(connection, picture_key(signer.person))
        return Task(paper, pdf, (Stamp(signer.field, Look.PERSON, picture=picture),))

    def _issuing(self, connection: Connection, row: Row[Any]) -> Task:
        allotment = next_number(connection, row.series, hall_time(self.now).date(), row.drafter)
        stamps = issuing_stamps(allotment, self.picture(connection, SEAL))
        return Task(row.id, row.pdf, stamps, allotment)

    def commit(self, task: Task, pdf: bytes, presented: Presented | None = None) -> bool:
        """Put the signed file in the place of the old one; False if its number was taken."""
        digest = self.keep(pdf)
        try:
            with change(self.office, self.by, self.now) as c:
                if task.allotment:
                    flow.issue(c, task.paper, task.allotment, digest)
                else:
                    flow.add_signature(c, task.paper, task.stamps[0].field, task.pdf, digest)
                if presented:
                    record(c, presented, confirmed=True)
        except Refused as refusal:
            # It is validly signed, but bears another paper's number or was recalled meanwhile.
            discard(self.office, self.settings, [digest])
            if refusal.reason != "outgoing.number_taken":
                raise
            return False
        return True

    def sign(
        self, paper: int, pdf: str, key: Key, occasion: Occasion, presented: Presented | None = None
    ) -> None:
        """Take the next step of a paper with a key that the hub can reach."""
        for _ in range(TRIES):
            task = self.task(paper, pdf)
            made = apart(bytes, signed, self.read(pdf), task.stamps, key, occasion)
            if self.commit(task, made, presented):
                return
        raise Refused("signing.numbers_busy")
