"""What `test_certifying.py` shares with other tests."""

from office.kit.files.content import read_stored_file
from tests.office.secretariat import read_pdf

SIGNING = "Waits for certification"


def printed(papers, paper):
    return " ".join(read_pdf(read_stored_file(papers.settings, paper.pdf)).split())
