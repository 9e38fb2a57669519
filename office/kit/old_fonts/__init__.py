"""Turns text typed for the fonts of TCVN3 (ABC) and VNI into Unicode, a document at a time."""

from office.kit.old_fonts.convert import Converted, Passage, Run, to_unicode
from office.kit.old_fonts.evidence import readable_words

__all__ = ["Converted", "Passage", "Run", "readable_words", "to_unicode"]
