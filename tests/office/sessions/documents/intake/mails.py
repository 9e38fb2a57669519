"""Writes e-mails as .eml and as Outlook's .msg."""

import struct
from base64 import encodebytes
from hashlib import sha256
from urllib.parse import quote

from office.kit.tabular.formats.signatures import COMPOUND

PROPERTIES = "__properties_version1.0"
NONE, END, SECTOR = -1, -2, 512


def part(content: bytes, *headers: str) -> bytes:
    lines = "\n".join([*headers, "Content-Transfer-Encoding: base64"])
    return f"{lines}\n\n".encode(errors="surrogateescape") + encodebytes(content)


def attached(name: str, content: bytes, *headers: str, how: str = "attachment") -> bytes:
    return part(content, f"Content-Disposition: {how}; filename*=utf-8''{quote(name)}", *headers)


def eml(*parts: bytes) -> bytes:
    boundary = sha256(b"".join(parts)).hexdigest().encode()
    head = b"From: vanthu@ubnd.example\nContent-Type: multipart/mixed; boundary=%s\n" % boundary
    pieces = [head, *(b"\n" + it for it in (part("Kính gửi".encode()), *parts)), b"--\n"]
    return (b"\n--" + boundary).join(pieces)


def mailed(files: dict[str, bytes]) -> bytes:
    return eml(*(attached(name, content) for name, content in files.items()))


def msg_storage(*attachments: dict) -> dict:
    numbered = {f"__attach_version1.0_#{n:08X}": it for n, it in enumerate(attachments)}
    return {PROPERTIES: bytes(32), **numbered}


def msg_attachment(name: str, content: bytes | dict, hidden: bool = False) -> dict:
    data = "__substg1.0_37010102" if isinstance(content, bytes) else "__substg1.0_3701000D"
    return {
        PROPERTIES: struct.pack("<8xIIQ", 0x7FFE000B, 6, hidden),
        "__substg1.0_3707001F": name.encode("utf-16-le"),
        data: content,
    }


def compound_file(root: dict) -> bytes:
    """Write nested storages whose streams are all under 4,096 bytes, and 60 KB together."""
    entries, mini, mini_fat, sectors, fat = [], bytearray(), [], bytearray(), [-3]

    def store(content, space, table, unit):
        start, count = len(table), -(-len(content) // unit)
        space.extend(content.ljust(count * unit, b"\0"))
        table.extend([*range(start + 1, start + count), END])
        return start

    def entry(name, kind, sibling, child, start=0, size=0):
        raw = f"{name}\0".encode("utf-16-le")
        links = NONE, sibling, child
        return struct.pack("<64sHBB3i36xiQ", raw, len(raw), kind, 1, *links, start, size)

    def add(storage):
        last = NONE
        for name, it in storage.items():
            if isinstance(it, dict):
                entries.append(entry(name, 1, last, add(it)))
            else:
                entries.append(entry(name, 2, last, NONE, store(it, mini, mini_fat, 64), len(it)))
            last = len(entries)
        return last

    def packed(table, size):
        return struct.pack(f"<{len(table)}i", *table).ljust(size, b"\xff")

    top = entry("Root Entry", 5, NONE, add(root), store(mini, sectors, fat, SECTOR), len(mini))
    small = store(packed(mini_fat, 8 * SECTOR), sectors, fat, SECTOR)
    directory = store(top + b"".join(entries), sectors, fat, SECTOR)
    layout = 0, 1, directory, 0, 4096, small, 8, END, 0, 0
    header = struct.pack("<8s16x5H6x10i", COMPOUND, 0x3E, 3, 0xFFFE, 9, 6, *layout)
    return header.ljust(SECTOR, b"\xff") + packed(fat, SECTOR) + sectors
