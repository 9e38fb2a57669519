"""The annexes to the minutes, their tables and pages for the press, and extracts of decisions."""

from office.decisions.record.annexes.files import annex_files, annexes_of

__all__ = ["annex_files", "annexes_of"]
