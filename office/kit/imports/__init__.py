"""Rows from a file into an office table: the good ones go in, the others wait in the preview."""

from office.kit.imports.importer import Importer

__all__ = ("Importer",)
