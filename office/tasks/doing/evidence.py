"""The files that prove a report, and the letters that ask for more time."""

from office.kit.files.evidence import Evidence
from office.tasks.tables import extensions, reports

EVIDENCE = Evidence(reports)
LETTERS = Evidence(extensions)
evidence_of = EVIDENCE.of
