"""The files that prove an answer."""

from office.casework.petitions.tables import answers
from office.kit.files.evidence import Evidence

EVIDENCE = Evidence(answers)
evidence_of = EVIDENCE.of
