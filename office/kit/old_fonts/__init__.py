"""Converts text in the legacy TCVN3 (ABC) and VNI encodings to Unicode, by document."""

from office.kit.old_fonts.convert import Converted, Passage, Run, to_unicode
from office.kit.old_fonts.evidence import decode_single_bytes, readable_words

__all__ = ["Converted", "Passage", "Run", "decode_single_bytes", "readable_words", "to_unicode"]
