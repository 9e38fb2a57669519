"""The files that prove an answer."""

from office.kit.files.evidence import Evidence
from office.petitions.tables import answers

EVIDENCE = Evidence(answers)
evidence_of = EVIDENCE.of
