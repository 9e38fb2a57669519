"""What an edXML package says: a document, or the status of one."""

import re
from datetime import date, datetime
from enum import IntEnum
from io import BytesIO
from pathlib import Path
from typing import IO

from msgspec import Struct

from office.papers.exchange.edxml.statuses import StatusCode

ORGAN_ID = re.compile(r"(?=.{1,35}\Z)[0-9A-Z]+(\.[0-9A-Z]+)*\Z")


class Purpose(IntEnum):
    NEW = 0
    REVOKE = 1
    UPDATE = 2
    REPLACE = 3


class Organ(Struct, frozen=True):
    id: str
    name: str = ""
    superior: str = ""
    address: str = ""
    email: str = ""
    telephone: str = ""
    fax: str = ""
    website: str = ""


class Staff(Struct, frozen=True, kw_only=True):
    department: str = ""
    name: str = ""
    email: str = ""
    mobile: str = ""


class Signer(Struct, frozen=True, kw_only=True):
    competence: str = ""  # TM., KT., TL.
    position: str = ""
    name: str = ""


class DocumentReference(Struct, frozen=True, kw_only=True):
    """The document that a reply or a status is about."""

    organ: str = ""  # its sender; in a recall or a revocation, its recipient
    code: str = ""
    id: str = ""
    issued: date | None = None


class Hop(Struct, frozen=True):
    """A body through which a package has passed, and when."""

    organ: str = ""
    at: datetime | None = None


class Receiver(Struct, frozen=True):
    """A recipient that an update adds or removes."""

    organ: str = ""
    added: bool = True


class Replaced(Struct, frozen=True):
    """A document that this one replaces, and the bodies at which it does."""

    id: str = ""
    organs: tuple[str, ...] = ()


class Business(Struct, frozen=True, kw_only=True):
    """What a document is for: whether it is new, or revokes, updates or replaces another."""

    purpose: Purpose = Purpose.NEW
    about: str = ""  # the id of the document that is revoked or updated
    reason: str = ""
    paper: bool = False  # a paper copy follows
    content_changed: bool = False
    receivers_changed: bool = False
    receivers: tuple[Receiver, ...] = ()
    replaces: tuple[Replaced, ...] = ()
    staff: Staff = Staff()


class Extra(Struct, frozen=True):
    """An element that we do not know, kept with the path of its parent."""

    parent: str
    xml: str


class Attachment(Struct, frozen=True):
    name: str
    content: bytes | Path
    content_type: str = ""  # none: by the name
    description: str = ""

    def open(self) -> IO[bytes]:
        return self.content.open("rb") if isinstance(self.content, Path) else BytesIO(self.content)


class Document(Struct, frozen=True, kw_only=True):
    sender: Organ
    to: tuple[Organ, ...]
    id: str  # opaque; `document_id` makes ours
    number: str
    notation: str
    subject: str
    issued: date | None = None  # needed for writing
    place: str = ""
    type_name: str = ""  # the truth: vendors disagree on the two numbers
    type_code: str = "2"
    type_detail: str = "0"
    content: str = ""
    signer: Signer = Signer()
    due: date | None = None
    priority: int = 0  # thường, khẩn, thượng khẩn, hỏa tốc, hỏa tốc hẹn giờ
    sphere: str = ""
    typist: str = ""
    copies: int = 1
    pages: int = 0
    direction: bool = False
    appendixes: tuple[str, ...] = ()
    answers: tuple[DocumentReference, ...] = ()
    steering: int = 1  # 1 no directive, 2 a directive, 3 a report on one
    task_codes: tuple[str, ...] = ()
    application_type: str = ""
    places: tuple[str, ...] = ()  # nơi nhận
    hops: tuple[Hop, ...] = ()
    business: Business = Business()
    attachments: tuple[Attachment, ...] = ()
    secret: bool = False  # such a one is neither written nor read
    signed: bool = False  # the package came with a signature, which the reader does not check
    extras: tuple[Extra, ...] = ()
    warnings: tuple[str, ...] = ()  # keys of words: what the reader has forgiven

    @property
    def code(self) -> str:
        """The whole number and notation, such as `12/NQ-HĐND`."""
        if self.notation and self.number.endswith(f"/{self.notation}"):
            return self.number  # the whole code was typed as the number
        return "/".join(part for part in (self.number, self.notation) if part)

    @property
    def cited(self) -> DocumentReference:
        """The reference by which a reply or a status cites this document."""
        return DocumentReference(
            organ=self.sender.id, code=self.code, id=self.id, issued=self.issued
        )

    @property
    def revoked(self) -> tuple[DocumentReference, ...]:
        if self.business.purpose is not Purpose.REVOKE:
            return ()
        if self.business.about:
            return (DocumentReference(id=self.business.about),)
        distinct = {(cited.id, cited.code, cited.issued): cited for cited in self.answers}
        return tuple(distinct.values()) or (self.cited,)

    @property
    def recipients(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(organ.id for organ in self.to))


class Status(Struct, frozen=True, kw_only=True):
    """A report on what has become of a document, or a request to return it."""

    sender: Organ
    about: DocumentReference
    code: StatusCode
    at: datetime | None = None  # needed for writing
    description: str = ""  # a refusal's reason
    staff: Staff = Staff()
    to: tuple[Organ, ...] = ()  # only in earlier releases' recalls: `about.organ` is the addressee
    hops: tuple[Hop, ...] = ()
    signed: bool = False
    extras: tuple[Extra, ...] = ()
    warnings: tuple[str, ...] = ()

    @property
    def recipients(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(organ.id for organ in self.to)) or (self.about.organ,)


Message = Document | Status


def document_id(organ: str, issued: date, code: str) -> str:
    return f"{organ},{issued:%Y/%m/%d},{code}"
