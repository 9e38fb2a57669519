"""A restored session loses the papers that were taken back, and goes whole only if it must."""

import sqlite3
from contextlib import closing

import pytest

from db.engine import OFFICE_FILE, write
from hub.auth.restores import Later
from hub.settings import Settings
from office.administration.admin.backups.repeating.offices import Offices
from office.administration.admin.backups.repeating.staged import LAST_STATE_STEPS
from office.kit.database.engine import open_office
from office.public.publishing.sessions.public import session
from office.public.publishing.tables import annulled_votes
from office.sessions.documents.content import Area
from office.sessions.documents.redaction.bars import Bar
from office.sessions.documents.redaction.copies import set_bars
from tests.office.public.publishing.council import soon


@pytest.fixture
def office_url():
    """A staged office is a folder."""
    return ""


@pytest.mark.slow
def test_a_session_stays_without_its_papers_but_not_with_an_annulled_result(
    council, tmp_path_factory
):
    papers, folder = council.papers, tmp_path_factory.mktemp("staged")
    withdrawn, barred, kept = (papers.add([f"Trang {n}"], item="nq") for n in range(3))
    seen = council.previews(document=[str(one) for one in (withdrawn, barred, kept)])
    assert council.publishes(seen).status_code == 303
    with (
        closing(sqlite3.connect(papers.settings.data_dir / OFFICE_FILE)) as source,
        closing(sqlite3.connect(folder / OFFICE_FILE)) as copy,
    ):
        source.backup(copy)
    staged = open_office(folder)

    def repeat():
        with papers.office.connect() as newer:
            offices = Offices(staged, Settings(data_dir=folder), newer, True, soon(), 10**6)
            found = [finding.kind for step in LAST_STATE_STEPS for finding in step(offices)]
        with staged.connect() as connection:
            return found, session(connection, 1, soon())

    try:
        papers.withdraw(withdrawn)
        with write(papers.office) as connection:
            set_bars(connection, barred, [Bar(1, Area(0, 0, 100, 100))])  # its rendition's id too
        found, shown = repeat()
        assert found == [Later.PAPER, Later.BARS]
        assert [paper.id for paper in shown.documents] == [kept]
        with write(papers.office) as connection:
            connection.execute(annulled_votes.insert().values(session=1, vote=shown.votes[0].id))
        assert repeat() == ([Later.HIDDEN], None)
    finally:
        staged.dispose()
