"""The files that prove a report, and the letters that ask for more time."""

from office.casework.tasks.tables import extensions, reports
from office.kit.files.evidence import Evidence

EVIDENCE = Evidence(reports)
LETTERS = Evidence(extensions)
evidence_of = EVIDENCE.of
