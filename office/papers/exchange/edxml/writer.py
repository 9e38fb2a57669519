"""Writes a document or a status as an edXML package, strictly as the standard has it."""

from base64 import b64encode
from collections.abc import Iterable
from io import SEEK_END, BytesIO
from typing import IO
from xml.etree.ElementTree import Element, SubElement, tostring

from office.papers.exchange.edxml import layout
from office.papers.exchange.edxml.attachments import file_name, type_of
from office.papers.exchange.edxml.faults import CHUNK, LIMIT, BadPackage, Leniency, require_within
from office.papers.exchange.edxml.messages import Attachment, Document, Extra, Message
from office.papers.exchange.edxml.parser import NAMESPACE, Parser
from office.papers.exchange.edxml.payloads import Spool
from office.papers.exchange.edxml.secrecy import refuse_secret
from office.papers.exchange.edxml.validation import check_sendable
from office.papers.exchange.edxml.values import tidy

DECLARATION = '<?xml version="1.0" encoding="UTF-8"?>\n'
PREFIXED = {"xmlns:edXML": NAMESPACE}
GAP = "\0"  # where an attachment's bytes go; no tidy text has it


def write(message: Message, target: IO[bytes], *, limit: int = LIMIT) -> None:
    """Write the package, or raise BadPackage before the first byte."""
    check_sendable(message)
    root = _tree(message)
    refuse_secret(root)
    files = message.attachments if isinstance(message, Document) else ()
    frame = f"{DECLARATION}{tostring(root, 'unicode', short_empty_elements=False)}\n".encode()
    require_within(len(frame) - len(files) + sum(map(_encoded_size, files)), limit)
    first, *fragments = frame.split(GAP.encode())
    target.write(first)
    for attachment, fragment in zip(files, fragments, strict=True):
        with attachment.open() as file:
            while chunk := file.read(CHUNK):
                target.write(b64encode(chunk))
        target.write(fragment)


def serialize_message(message: Message) -> bytes:
    write(message, target := BytesIO())
    return target.getvalue()


def _encoded_size(attachment: Attachment) -> int:
    with attachment.open() as file:
        return (file.seek(0, SEEK_END) + 2) // 3 * 4


def _tree(message: Message) -> Element:
    """Build a message's XML, with `GAP` in place of each attachment's bytes."""
    root = Element("edXML", xmlns=NAMESPACE)
    envelope = SubElement(root, "edXML:edXMLEnvelope", PREFIXED)
    header = _Header(SubElement(envelope, "edXML:edXMLHeader"))
    parts = layout.DOCUMENT if isinstance(message, Document) else layout.STATUS
    for name, fields in parts.items():
        header.fill(name, fields, message)
    for extra in message.extras:
        header.restore(extra)
    if isinstance(message, Document):
        body = SubElement(envelope, "edXML:edXMLBody")
        manifest = SubElement(body, "edXML:edXMLManifest", version="1.0")
        encoded = SubElement(root, "AttachmentEncoded")
        for number, attachment in enumerate(message.attachments, 1):
            _attach(manifest, encoded, f"cid:{number}", attachment)
    return root


def _attach(manifest: Element, encoded: Element, content_id: str, attachment: Attachment) -> None:
    label = {
        "ContentId": content_id,
        "ContentType": attachment.content_type or type_of(attachment.name),
        "Description": attachment.description,
        "AttachmentName": file_name(attachment.name),
    }
    line, holder = SubElement(manifest, "edXML:Reference"), SubElement(encoded, "Attachment")
    for name, value in label.items():
        SubElement(line, f"edXML:{name}").text = tidy(value)
    for name in ("ContentId", "AttachmentName", "Description", "ContentType"):
        SubElement(holder, name).text = tidy(label[name])
    SubElement(holder, "edXML:ContentTransferEncoded", PREFIXED).text = GAP


class _Header:
    """Builds a package's header. Each element is made when its path is first used."""

    def __init__(self, element: Element) -> None:
        self._made = {"": element}

    def fill(self, path: str, fields: Iterable[layout.Field], holder: object) -> None:
        for field in fields:
            value = getattr(holder, field.name)
            if field.optional and not value:
                continue
            for place, entry in enumerate(value if field.many else (value,)):
                self._put(layout.indexed_path(f"{path}/{field.path}", place), field, entry)

    def restore(self, extra: Extra) -> None:
        """Put an element that the reader did not understand back where it stood."""
        element = Parser(Spool(None), Leniency(strict=True)).parse(
            BytesIO(extra.xml.encode()), LIMIT
        )
        self._made.get(extra.parent, self._made[""]).append(element)

    def _put(self, path: str, field: layout.Field, value: object) -> None:
        """Write one value at a path: as text, or as child elements if its field is a block."""
        if isinstance(field.kind, layout.Block):
            self.fill(path, field.kind.fields, value)
            return
        try:
            self._at(path).text = field.kind.write(value)
        except ValueError:
            raise BadPackage("edxml.bad_value", element=field.path, value=str(value)) from None

    def _at(self, path: str) -> Element:
        """Return the element at a path, and make it and its parents if they are missing."""
        if path not in self._made:
            above, _, name = path.rpartition("/")
            self._made[path] = SubElement(self._at(above), f"edXML:{name.partition('[')[0]}")
        return self._made[path]
