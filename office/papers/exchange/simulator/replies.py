"""How the made-up bodies answer what they are sent.

A played body is one that the simulator acts for. It answers with statuses, the coded reports on
what became of a document. The second council also writes a letter in reply.
"""

from collections.abc import Callable, Iterator
from datetime import datetime

from msgspec.structs import replace

from hub.catalogue import text
from office.kit.processes import make_file
from office.papers.exchange.edxml import messages
from office.papers.exchange.edxml.messages import (
    Document,
    DocumentReference,
    Message,
    Organ,
    Purpose,
    Status,
)
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.simulator.bodies import PLAYED, SECOND_COUNCIL
from office.text.official.document import Official, Paragraph, Signer
from office.text.official.files import official_pdf, place_of

CLERK = messages.Staff(department="Văn thư", name="Lê Thị Thanh Mai")
SIGNER = messages.Signer(competence="TM.", position="Phó Chủ tịch", name="Trịnh Văn Khoa")
NOTATION, LAST_NUMBER = "HĐND-VP", 310


def answers(
    message: Message, now: datetime, number: Callable[[Document], int]
) -> Iterator[Message]:
    """Yield the answers of each played recipient; `number` counts the second council's replies."""
    for body in (organ for organ in PLAYED if organ.id in message.recipients):
        about, codes = _steps(body, message)
        for code in codes:
            if (
                code is StatusCode.COMPLETED
                and isinstance(message, Document)
                and not message.answers
            ):
                yield _reply(message, str(LAST_NUMBER + number(message)), now)
            content = text("vi", f"simulator.status_{code}")
            yield Status(
                sender=body, about=about, code=code, at=now, description=content, staff=CLERK
            )


def _steps(body: Organ, message: Message) -> tuple[DocumentReference, list[StatusCode]]:
    """Return the document that a body reports on, and the statuses that it sends for it.

    Only the second council completes its work, so only it refuses to give a document back.
    """
    completes = body == SECOND_COUNCIL
    recall = StatusCode.RECALL_REFUSED if completes else StatusCode.RECALL_AGREED
    if isinstance(message, Status):
        about = replace(message.about, organ=message.sender.id)
        return about, [recall] if message.code is StatusCode.RECALL_ASKED else []
    if message.business.purpose in (Purpose.REVOKE, Purpose.UPDATE):
        return _earlier(message), [recall]
    if not message.attachments:
        return message.cited, [StatusCode.ARRIVED, StatusCode.REFUSED]
    codes = [StatusCode.ARRIVED, StatusCode.ACCEPTED]
    if completes or message.due:
        codes += [StatusCode.ASSIGNED, StatusCode.IN_PROCESS]
    return message.cited, [*codes, StatusCode.COMPLETED] if completes else codes


def _earlier(document: Document) -> DocumentReference:
    """Return the document that this one revokes or updates."""
    business = document.business
    if business.purpose is Purpose.REVOKE and document.answers and not business.about:
        return replace(document.answers[0], organ=document.sender.id)
    if business.about in ("", document.id):
        return document.cited
    return DocumentReference(organ=document.sender.id, id=business.about)


def _reply(document: Document, number: str, now: datetime) -> Document:
    """Build the second council's reply to a document, with its letter as a PDF."""
    letter = _letter(document, f"{number}/{NOTATION}", now)
    pdf = make_file(official_pdf, letter)  # in a child: the demonstration's hub is this process
    return Document(
        sender=SECOND_COUNCIL,
        to=(document.sender,),
        id=messages.document_id(SECOND_COUNCIL.id, now.date(), letter.number),
        number=number,
        notation=NOTATION,
        subject=letter.title,
        issued=now.date(),
        place=letter.place,
        type_name="Công văn",
        signer=SIGNER,
        pages=1,
        answers=(document.cited,),
        hops=(messages.Hop(SECOND_COUNCIL.id, now),),
        business=messages.Business(staff=CLERK),
        attachments=(messages.Attachment(f"{number}-HDND-VP.pdf", pdf),),
    )


def _letter(document: Document, code: str, now: datetime) -> Official:
    values = {"organ": document.sender.name or document.sender.id, "code": document.code}
    body = text("vi", "simulator.reply", council=SECOND_COUNCIL.name, **values)
    return Official(
        kind="CÔNG VĂN",
        title=text("vi", "simulator.reply_subject", code=document.code),
        council=SECOND_COUNCIL.name,
        blocks=tuple(map(Paragraph, body.splitlines())),
        signers=(Signer("chair", "TM. THƯỜNG TRỰC HĐND\nPHÓ CHỦ TỊCH", SIGNER.name),),
        recipients=("Như trên", "Lưu: VT"),
        number=code,
        place=place_of(SECOND_COUNCIL.name),
        day=now.date().isoformat(),
        mark=text("vi", "simulator.mark"),
        made_at=int(now.timestamp()) * 1_000_000,
    )
