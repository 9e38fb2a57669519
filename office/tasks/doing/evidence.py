"""The files that prove a report."""

from office.kit.files.evidence import Evidence
from office.tasks.tables import reports

EVIDENCE = Evidence(reports)
evidence_of = EVIDENCE.of
