"""Checks the signatures of any PDF. It asks no server: a stranger's file may name any address."""

from hub.settings import Settings
from office.papers.signing.report import Report


def check_pdf(pdf: bytes, settings: Settings) -> Report:
    """Return who signed and what has changed since. A page calls it through `apart`."""
    from office.papers.signing.pdf.inspection import examine

    return examine(pdf, settings)
