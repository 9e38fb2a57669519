"""Finds a mark of secrecy in a package. The standard has no field for it, so vendors improvise."""

import re
from xml.etree.ElementTree import Element

from hub.meeting.sitting.names import fold
from office.papers.exchange.edxml.faults import SECRET, BadPackage
from office.papers.exchange.edxml.fields import children
from office.papers.exchange.edxml.parser import key_of
from office.papers.exchange.edxml.values import tidy

_LEVEL = "(tuyệt |tối )?mật"
_FIELD = re.compile(
    "(is|doc|document)?(secret|secrecy|confidential(ity)?|classified|security|(muc)?domat)"
    "(level|type|code|name|id)?"
)
_OPEN = re.compile(
    "0*|false|no|none|null|normal|public|unclassified"
    "|(binh |van ban )?thuong|khong( mat)?|cong khai"
)
# "Mật" is also half of everyday words, so it counts only where it stands apart.
_MARK = re.compile(
    rf"^(văn bản |công văn |tài liệu )?{_LEVEL}\s*($|:|[-–]\s)|[\[(]\s*{_LEVEL}\s*[\])]"
    rf"|độ mật\s*:\s*{_LEVEL}\b",
    re.IGNORECASE,
)
# Mật is a given name too, and "Văn bản mật" a good reason to recall or refuse another document.
_NO_MARKS = ("fullname", "staff", "bussinessdocreason")


def refuse_secret(root: Element) -> None:
    """Raise BadPackage if any element or attribute marks the package as secret."""
    statuses = (entry for entry in root.iter() if children(entry, "StatusCode"))
    reasons = {child for status in statuses for child in children(status, "Description")}
    for element in (entry for entry in root.iter() if entry not in reasons):
        inner = (child.text or "" for child in children(element, "Level", "Value", "Name"))
        texts = [(element.tag, value) for value in (element.text or "", *inner)]
        if any(_is_secrecy_mark(name, tidy(value)) for name, value in (*texts, *element.items())):
            raise BadPackage(SECRET)


def _is_secrecy_mark(name: str, value: str) -> bool:
    key = re.sub("[_-]", "", key_of(name))
    if _FIELD.fullmatch(key):
        return not _OPEN.fullmatch(fold(value))
    return key not in _NO_MARKS and bool(_MARK.search(value))
