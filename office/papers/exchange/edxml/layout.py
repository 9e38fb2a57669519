"""Which element holds which field, in the order of writing. Reader and writer both follow it."""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from office.papers.exchange.edxml import messages, values
from office.papers.exchange.edxml.values import BIT, COUNT, DAY, IDENTIFIER, MOMENT, TEXT, Spelling


class Field(NamedTuple):
    """The path of an element, the attribute that it fills, and how its value is spelled."""

    path: str
    name: str
    kind: Spelling | Block = TEXT
    many: bool = False
    optional: bool = False  # not written when empty


class Block:
    """A group of fields from which `make` builds one value."""

    def __init__(self, make: Callable[..., object], *fields: Field) -> None:
        self.make, self.fields = make, fields


ORGAN = Block(
    partial(messages.Organ, id=""),
    Field("OrganId", "id", IDENTIFIER),
    Field("OrganizationInCharge", "superior", optional=True),
    Field("OrganName", "name", values.LINE),
    Field("OrganAdd", "address", optional=True),
    Field("Email", "email", optional=True),
    Field("Telephone", "telephone", optional=True),
    Field("Fax", "fax", optional=True),
    Field("Website", "website", optional=True),
)
STAFF = Block(
    messages.Staff,
    Field("Department", "department"),
    Field("Staff", "name"),
    Field("Email", "email"),
    Field("Mobile", "mobile"),
)
SIGNER = Block(
    messages.Signer,
    Field("Competence", "competence"),
    Field("Position", "position"),
    Field("FullName", "name"),
)
CITED = Block(
    messages.DocumentReference,
    Field("OrganId", "organ", IDENTIFIER),
    Field("Code", "code"),
    Field("DocumentId", "id"),
    Field("PromulgationDate", "issued", DAY, optional=True),
)
HOP = Block(
    messages.Hop,
    Field("OrganId", "organ", IDENTIFIER),
    Field("Timestamp", "at", MOMENT, optional=True),
)
RECEIVER = Block(
    messages.Receiver,
    Field("OrganId", "organ", IDENTIFIER),
    Field("ReceiverType", "added", BIT),
)
REPLACED = Block(
    messages.Replaced,
    Field("DocumentId", "id"),
    Field("OrganIdList/OrganId", "organs", IDENTIFIER, many=True),
)
BUSINESS = Block(  # "Bussiness" is the standard's own spelling
    messages.Business,
    Field("DocumentId", "about", optional=True),
    Field("BussinessDocType", "purpose", values.PURPOSE),
    Field("BussinessDocReason", "reason"),
    Field("Paper", "paper", BIT),
    Field("BussinessDocumentInfo/DocumentInfo", "content_changed", BIT, optional=True),
    Field("BussinessDocumentInfo/DocumentReceiver", "receivers_changed", BIT, optional=True),
    Field("BussinessDocumentInfo/ReceiverList/Receiver", "receivers", RECEIVER, many=True),
    Field("ReplacementInfoList/ReplacementInfo", "replaces", REPLACED, many=True),
    Field("StaffInfo", "staff", STAFF),
)
PARTIES = (Field("From", "sender", ORGAN), Field("To", "to", ORGAN, many=True))
HOPS = Field("TraceHeader", "hops", HOP, many=True)

DOCUMENT: dict[str, tuple[Field, ...]] = {
    "MessageHeader": (
        *PARTIES,
        Field("DocumentId", "id"),
        Field("Code/CodeNumber", "number"),
        Field("Code/CodeNotation", "notation"),
        Field("PromulgationInfo/Place", "place"),
        Field("PromulgationInfo/PromulgationDate", "issued", DAY),
        Field("DocumentType/Type", "type_code"),
        Field("DocumentType/TypeDetail", "type_detail"),
        Field("DocumentType/TypeName", "type_name"),
        Field("Subject", "subject", values.LINE),
        Field("Content", "content", optional=True),
        Field("SignerInfo", "signer", SIGNER),
        Field("DueDate", "due", DAY, optional=True),
        Field("OtherInfo/Priority", "priority", values.up_to(4)),
        Field("OtherInfo/SphereOfPromulgation", "sphere"),
        Field("OtherInfo/TyperNotation", "typist"),
        Field("OtherInfo/PromulgationAmount", "copies", COUNT),
        Field("OtherInfo/PageAmount", "pages", COUNT),
        Field("OtherInfo/Direction", "direction", values.TRUTH),
        Field("OtherInfo/Appendixes/Appendix", "appendixes", many=True),
        Field("ResponseFor", "answers", CITED, many=True),
        Field("SteeringType", "steering", values.up_to(3)),
        Field("ResponseForTask/TaskCode", "task_codes", many=True),
        Field("ApplicationType", "application_type", optional=True),
        Field("ToPlaces/Place", "places", many=True),
    ),
    "TraceHeaderList": (HOPS, Field("Bussiness", "business", BUSINESS)),
}
STATUS: dict[str, tuple[Field, ...]] = {
    "MessageHeader": (
        *PARTIES,
        Field("ResponseFor", "about", CITED),
        Field("StaffInfo", "staff", STAFF),
        Field("StatusCode", "code", values.STATUS_CODE),
        Field("Description", "description"),
        Field("Timestamp", "at", MOMENT),
    ),
    "TraceHeaderList": (HOPS,),
}


def indexed_path(path: str, place: int) -> str:
    """Return the path of a repeated element, counted as XPath does."""
    return f"{path}[{place + 1}]" if place else path
