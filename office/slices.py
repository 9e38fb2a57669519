"""Every slice of the office, one a line. What is not listed here does not exist.

A line names a package whose `slice.py` has a `SLICE`. Entries of one area stand in this order.
"""

SLICES = (
    "office.today",
    "office.kit.search",
    "office.session.start",
    "office.session.details",
    "office.session.people",
    "office.guests",
    "office.session.seats",
    "office.session.groups",
    "office.session.questioning",
    "office.session.settings",
    "office.session.what_if",
    "office.session.rehearsing",
    "office.session.importing",
    "office.documents",
    "office.documents.dossiers",
    "office.documents.shelf",
    "office.documents.presenting",
    "office.documents.intake",
    "office.documents.notes",
    "office.documents.offline",
    "office.documents.pipeline",
    "office.documents.fulltext",
    "office.documents.compare",
    "office.session.paper",
    "office.session.recordings",
    "office.accounts",
    "office.units",
    "office.kit.notices",
    "office.kit.jobs",
    "office.kit.files",
)
