"""Pairs a package's attachments with the lines of its manifest.

The manifest is the package's list of its files. `CARRIERS` are the names of the elements in which
vendors put the bytes.
"""

import mimetypes
import re
from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple
from xml.etree.ElementTree import Element

from msgspec.structs import replace

from hub.web.download import safe_name
from office.papers.exchange.edxml.faults import MOST_ATTACHMENTS, BadPackage
from office.papers.exchange.edxml.fields import QUOTED, Picker
from office.papers.exchange.edxml.messages import Attachment
from office.papers.exchange.edxml.parser import CARRIERS
from office.papers.exchange.edxml.payloads import Payload, Spool
from office.papers.exchange.edxml.zipped import unzip_attachment


class Label(NamedTuple):
    """What the manifest or an attachment itself says about a file."""

    id: str
    name: str
    content_type: str
    description: str

    @property
    def file(self) -> str:
        """The file's name. Without one, it is made from the id and the type."""
        suffix = mimetypes.guess_extension(self.content_type) or ""
        return file_name(self.name or f"{self.id or '_'}{suffix}")

    def fits(self, other: Label) -> bool:
        """Return whether two labels describe the same file: by id, or else by name."""
        if self.id and other.id:
            return self.id == other.id
        return self.name == other.name or not (self.name and other.name)


def file_name(given: str) -> str:
    """Return a name without folders; the slash of a code such as 12/NQ-HĐND is no folder."""
    return safe_name(given if re.match(r"\d+/\w", given) else re.split(r"[/\\]", given)[-1])


def type_of(name: str) -> str:
    return mimetypes.guess_type(name)[0] or "application/octet-stream"


def attachments_in(
    picker: Picker, payloads: dict[Element, Payload], spool: Spool, room: int
) -> Iterator[Attachment]:
    """Yield a package's attachments, unzipped if need be. `room` limits their total size."""
    for element, label in _paired(picker):
        elements = [entry for name in CARRIERS for entry in picker.all(element, name)]
        if not elements or any(map(len, elements)):
            raise BadPackage("edxml.no_attachment", name=label.file)
        carried = [payloads[entry] for entry in elements]
        payload = next((entry for entry in carried if entry.size or entry.broken), carried[0])
        if payload.broken:
            raise BadPackage("edxml.bad_base64", name=label.file)
        if payload.mended:
            picker.leniency.forgive("edxml.loose_base64")
        kind = label.content_type or type_of(label.file)
        attachment = Attachment(label.file, payload.content, kind, label.description)
        if inside := unzip_attachment(attachment, payload.size, spool, room):
            attachment = replace(
                attachment, content=inside.content, content_type=type_of(attachment.name)
            )
        room -= (inside or payload).size
        yield attachment


def _paired(picker: Picker) -> Iterator[tuple[Element, Label]]:
    """Yield each attachment's element with its label, completed from the manifest.

    Raise BadPackage if the manifest and the attachments do not match.
    """
    manifests = picker.parts("edXMLManifest", "Manifest")
    listed = _labels(
        picker, [entry for manifest in manifests for entry in picker.all(manifest, "Reference")]
    )
    lines = [entry for entry in listed.values() if any(entry)]
    has_manifest = bool(lines)
    for element, label in _labels(picker, picker.parts("Attachment")).items():
        if line := next(filter(label.fits, lines), None):
            lines.remove(line)
        elif has_manifest:
            raise BadPackage("edxml.no_reference", name=label.file)
        else:
            picker.leniency.forgive("edxml.no_manifest")
        yield element, Label(*(mine or its for mine, its in zip(label, line or label, strict=True)))
    if lines:
        raise BadPackage("edxml.no_attachment", name=lines[0].file)


def _labels(picker: Picker, elements: list[Element]) -> dict[Element, Label]:
    """Return the label of each element that is not empty. Refuse an id that comes twice."""
    if len(elements) > MOST_ATTACHMENTS:
        raise BadPackage("edxml.too_complex")
    filled = (
        element
        for element in elements
        if len(element) or element.attrib or (element.text or "").strip()
    )
    labels = {element: _label(picker, element) for element in filled}
    for content_id, count in Counter(label.id for label in labels.values()).items():
        if content_id and count > 1:
            raise BadPackage("edxml.id_twice", id=content_id[:QUOTED])
    return labels


def _label(picker: Picker, element: Element) -> Label:
    return Label(
        re.sub("(?i)^cid:", "", picker.first_text(element, "ContentId", "href").strip("<>")),
        picker.first_text(element, "AttachmentName", "Name"),
        picker.first_text(element, "ContentType"),
        picker.first_text(element, "Description"),
    )
