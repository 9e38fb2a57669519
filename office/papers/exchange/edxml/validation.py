"""What a message must have to be understood, and what more to be sent."""

import re

from office.papers.exchange.edxml.faults import MOST_ATTACHMENTS, SECRET, BadPackage
from office.papers.exchange.edxml.fields import QUOTED
from office.papers.exchange.edxml.messages import ORGAN_ID, Document, Message, Purpose, Status
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.edxml.values import tidy


def require(**elements: object) -> None:
    """Raise BadPackage, naming all of these elements that are empty."""
    values = {
        name: tidy(element) if isinstance(element, str) else element
        for name, element in elements.items()
    }
    if missing := [name for name, value in values.items() if not value]:
        raise BadPackage("edxml.missing", element=", ".join(missing))


def require_organs(*organs: str) -> None:
    """Raise BadPackage unless each of these is a valid identifier of a body."""
    for organ in organs:
        if not ORGAN_ID.match(organ):
            raise BadPackage("edxml.bad_value", element="OrganId", value=organ[:QUOTED])


def check_understood(message: Message) -> None:
    """Raise BadPackage unless a message has the least that is needed to act on it."""
    if isinstance(message, Document):
        require(From=message.sender.id, To=message.to, Code=message.code, Subject=message.subject)
    else:
        about = message.about.id or message.about.code
        require(From=message.sender.id, ResponseFor=about, StatusCode=message.code)
    require_organs(re.sub("[-_]", "0", message.sender.id))  # some systems make up their own


def check_sendable(message: Message) -> None:
    """Raise BadPackage unless a message has all that the standard requires, and is no secret."""
    if isinstance(message, Document) and message.secret:
        raise BadPackage(SECRET)
    check_understood(message)
    require_organs(message.sender.id, *message.recipients)
    if isinstance(message, Document):
        _check_document(message)
    else:
        _check_status(message)


def _check_document(document: Document) -> None:
    business = document.business
    require(DocumentId=document.id, PromulgationDate=document.issued)
    if business.purpose == Purpose.REVOKE:
        require(ResponseFor=document.answers or business.about)
    if business.purpose == Purpose.UPDATE:
        require(**{"Bussiness/DocumentId": business.about})
    if business.purpose == Purpose.REPLACE:
        require(ReplacementInfo=business.replaces)
    if len(document.attachments) > MOST_ATTACHMENTS:
        raise BadPackage("edxml.too_complex")


def _check_status(status: Status) -> None:
    require(Timestamp=status.at)
    if status.code == StatusCode.REFUSED:
        require(Description=status.description)
