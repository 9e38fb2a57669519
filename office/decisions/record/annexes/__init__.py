"""The annexes to the minutes, their tables and pages for the press, and extracts of decisions.

An extract quotes the minutes on one decision. It is true (certified) only if they are issued.
"""

from office.decisions.record.annexes.files import annex_files, annexes_of

__all__ = ["annex_files", "annexes_of"]
