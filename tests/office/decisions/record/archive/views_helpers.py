"""What `test_views.py` shares with other tests."""

from office.decisions.record.archive.slice import SLICE
from office.sessions.documents.dossiers.bundle.storage import stored_bundles
from tests.office.secretariat import ONE, Secretariat
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import papers_in

PAGE = f"{ONE}/archive"


def work(office: Secretariat) -> list[str]:
    """Run the archive's jobs and return the ZIPs that are kept."""
    with papers_in(office.hub.data) as papers:
        for kind in SLICE.jobs:
            work_off(papers, kind)
        return stored_bundles(papers.settings)
