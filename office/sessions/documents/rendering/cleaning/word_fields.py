"""Makes Word's automatic fields and form fields show the values that were saved with them."""

import re
import struct
from dataclasses import dataclass, field
from typing import IO

from office.sessions.documents.rendering.cleaning.archive import (
    Element,
    attribute,
    descendants,
    local_name,
    qualified_name,
    remove,
    replace,
    switch,
)

# The fields that LibreOffice would fill in anew, with their numbers in a DOC ([MS-DOC], flt).
FROZEN = {
    "REF": 3,
    "INFO": 14,
    "TITLE": 15,
    "SUBJECT": 16,
    "AUTHOR": 17,
    "KEYWORDS": 18,
    "COMMENTS": 19,
    "LASTSAVEDBY": 20,
    "CREATEDATE": 21,
    "SAVEDATE": 22,
    "PRINTDATE": 23,
    "REVNUM": 24,
    "EDITTIME": 25,
    "NUMWORDS": 27,
    "NUMCHARS": 28,
    "FILENAME": 29,
    "TEMPLATE": 30,
    "DATE": 31,
    "TIME": 32,
    "FILLIN": 39,
    "MERGEFIELD": 59,
    "USERNAME": 60,
    "USERINITIALS": 61,
    "USERADDRESS": 62,
    "DOCVARIABLE": 64,
    "FILESIZE": 69,
    "FORMTEXT": 70,
    "DOCPROPERTY": 85,
}
_INSTRUCTION = re.compile(rf"\s*({'|'.join(FROZEN)})\b", re.IGNORECASE)
_RTF_FIELD = re.compile(
    rb"(\\fldinst(?:[\s{}]|\\[a-z]+(?:-?\d+)?\b){0,200})(?i:%b)\b" % "|".join(FROZEN).encode()
)
_WORD_97 = 0xC1
# Where a DOC's header locates the fields of the body, headers, notes and text boxes.
_FIELD_TABLES = (0x11A, 0x122, 0x12A, 0x21A, 0x262, 0x272)
_FIELD_BEGIN = 0x13
_UNKNOWN_FIELD = FROZEN["FILESIZE"]  # LibreOffice has no such field


@dataclass
class Field:
    """A field of a DOCX. `code` holds all before its value: begin mark, instruction and
    separator.
    """

    code: list[Element] = field(default_factory=list)
    has_value: bool = False


def freeze_docx_fields(root: Element) -> bool:
    """Replace fields and content controls by their text; say whether there were any."""
    simple = [
        descendant
        for descendant in descendants(root, "fldSimple")
        if len(descendant) and _INSTRUCTION.match(attribute(descendant, "instr"))
    ]
    for entry in simple:
        replace(entry, *entry)
    controls = [
        descendant
        for descendant in descendants(root, "sdt")
        if descendant.find("{*}sdtPr/{*}docPartObj") is None and descendants(descendant, "t", "sym")
    ]
    for entry in controls:
        replace(entry, *entry.findall("{*}sdtContent/*"))
    return _freeze_complex_fields(root) or bool(simple or controls)


def _freeze_complex_fields(root: Element) -> bool:
    """Freeze the fields that are written with begin and end marks.

    Return whether there were any.
    """
    stack, changed = list[Field](), False
    for element in descendants(root, "fldChar", "instrText"):
        kind = attribute(element, "fldCharType")
        if kind == "begin":
            stack.append(Field([element]))
        elif stack and kind == "end":
            ended = stack.pop()
            if not stack or stack[-1].has_value:
                changed |= _freeze(ended, element)
            else:  # it is a part of the outer field's instruction
                stack[-1].code += [*ended.code, element]
        elif stack:
            stack[-1].code.append(element)
            stack[-1].has_value |= kind == "separate"
    return changed


def _freeze(ended: Field, end: Element) -> bool:
    """Replace one automatic or form field by its saved value.

    Return whether it was such a field.
    """
    instruction = "".join(
        entry.text or "" for entry in ended.code if local_name(entry) == "instrText"
    )
    begin = ended.code[0]
    if (choice := _choice(begin)) and not _shows_text(begin, end):
        begin.addnext(text := begin.makeelement(qualified_name(begin, "t")))
        text.text = choice
    elif not choice and not (ended.has_value and _INSTRUCTION.match(instruction)):
        return False
    remove(*ended.code, end)
    return True


def _shows_text(begin: Element, end: Element) -> bool:
    run = begin.getparent()
    while run is not None and run is not end.getparent():
        if run.findtext("{*}t", "").strip():
            return True
        run = run.getnext()
    return False


def _choice(begin: Element) -> str:
    """Return the value of a check box or a drop-down list, which Word does not save as text."""
    if (box := begin.find("{*}ffData/{*}checkBox")) is not None:
        states = box.findall("{*}checked") + box.findall("{*}default")
        return "☒" if states and switch(states[0]) else "☐"
    if (menu := begin.find("{*}ffData/{*}ddList")) is None:
        return ""
    entries = {str(index): entry for index, entry in enumerate(menu.findall("{*}listEntry"))}
    default = attribute(menu.find("{*}default"), "val", "0")
    return attribute(entries.get(attribute(menu.find("{*}result"), "val", default)), "val")


def freeze_rtf_fields(rtf: bytes) -> bytes:
    """Rename an RTF's automatic fields.

    LibreOffice shows the saved value of a field that it does not know.
    """
    return _RTF_FIELD.sub(rb"\1SAVED", rtf)


def freeze_doc_fields(file: IO[bytes]) -> None:
    """Give a DOC's automatic fields a type that LibreOffice does not know, so that it shows their
    saved values.

    No byte of the file moves.
    """
    from olefile import OleFileIO

    with OleFileIO(file) as container:
        head = container.openstream("WordDocument").read(1024)
        name = "1Table" if head[11] & 2 else "0Table"
        if struct.unpack_from("<H", head, 2)[0] < _WORD_97 or not container.exists(name):
            return
        table = bytearray(saved := container.openstream(name).read())
        for offset in _FIELD_TABLES:
            _rename_doc_fields(table, *struct.unpack_from("<II", head, offset))
        if table != saved:
            container.write_stream(name, bytes(table))


def _rename_doc_fields(table: bytearray, start: int, size: int) -> None:
    """Set the type of each automatic field to `_UNKNOWN_FIELD`, in one list of a DOC's fields."""
    count = (size - 4) // 6  # count + 1 positions of four bytes, then count marks of two
    for at in range(start + 4 * (count + 1), min(start + size, len(table) - 1), 2):
        if table[at] & 0x1F == _FIELD_BEGIN and table[at + 1] in FROZEN.values():
            table[at + 1] = _UNKNOWN_FIELD
