"""Decodes file names whose encoding is not declared."""

from contextlib import suppress

from office.kit.old_fonts import Passage, Run, decode_single_bytes, readable_words, to_unicode


def decode_name(raw: bytes) -> str:
    """Return a name in UTF-8, in Windows' Vietnamese code page, or typed for an old font."""
    with suppress(UnicodeDecodeError):
        return raw.decode()
    readings = (decode_single_bytes(raw), raw.decode("cp437"))
    passage = Passage((Run(max(readings, key=readable_words)),))
    return to_unicode([passage])[passage].text
