"""Finds a mark of secrecy in a package. The standard has no field for it, so vendors improvise."""

import re
from xml.etree.ElementTree import Element

from hub.meeting.sitting.names import fold
from office.exchange.edxml.faults import SECRET, BadPackage
from office.exchange.edxml.parsing import key_of
from office.exchange.edxml.values import tidy

_LEVEL = "(tuyệt |tối )?mật"
_FIELD = re.compile(
    "(is|doc|document)?(secret|secrecy|confidential|confidentiality|classified|security|(muc)?domat)"
    "(level|type|code|name|id)?"
)
_OPEN = re.compile(
    "0*|false|no|none|null|normal|public|unclassified|(binh |van ban )?thuong|khong( mat)?|cong khai"
)
# "Mật" is also half of everyday words, so it counts only where it stands apart.
_MARK = re.compile(
    rf"^(văn bản |công văn |tài liệu )?{_LEVEL}\s*($|:|[-–]\s)|[\[(]\s*{_LEVEL}\s*[\])]"
    rf"|độ mật\s*:\s*{_LEVEL}\b",
    re.IGNORECASE,
)
_PEOPLE = ("fullname", "staff")  # Mật is a given name too


def refuse_secret(root: Element) -> None:
    for element in root.iter():
        for name, value in ((element.tag, element.text or ""), *element.items()):
            if _marks(re.sub(r"^.*:|[_-]", "", key_of(name)), tidy(value)):
                raise BadPackage(SECRET)


def _marks(key: str, value: str) -> bool:
    if _FIELD.fullmatch(key):
        return not _OPEN.fullmatch(fold(value))
    return key not in _PEOPLE and bool(_MARK.search(value))
