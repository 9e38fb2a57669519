"""A closed session's checklist leads to its archive, and its resolutions are published with it."""

import pytest
from sqlalchemy import select

from office.decisions.record.account import Part
from office.decisions.record.archive.jobs import PACK
from office.decisions.record.resolutions.store import find_resolution
from office.decisions.record.resolutions.submission import FILE
from office.decisions.record.resolutions.tables import resolutions
from office.kit.jobs.tables import jobs
from office.papers.outgoing.recall import recall
from office.papers.outgoing.tables import outgoing
from office.public.publishing.tables import editions
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents, renditions, versions
from tests.office.decisions.record.archive.issued import issue_all
from tests.office.decisions.record.archive.sessions import stored
from tests.office.planning.next_session.helpers import gold_link
from tests.office.public.publishing.council import PAGE, WITHDRAW, Council
from tests.office.public.publishing.published import Planted
from tests.office.secretariat import ONE
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import papers_in
from tests.support.days import day_ahead

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


def file_signed_paper(papers) -> str:
    """File a drawn page instead of converting the signed PDF, and return its version."""
    version = papers.add(item="nq", kind=Kind.RESOLUTION)
    with papers.change() as tx:
        tx.connection.execute(jobs.delete().filter_by(kind=FILE.name))
        tx.update(
            resolutions,
            find_resolution(tx.connection, 1, "nq").id,
            document=papers.documents[version],
        )
    return str(version)


def published(council):
    with council.papers.office.connect() as connection:
        query = select(editions.c.key).filter_by(kind="resolutions", state="published")
        return connection.scalars(query).all()


def test_from_the_closing_to_the_archive(office):
    record = Planted().sit()
    stored(office.hub.data, record)
    issue_all(office.hub.data)
    with papers_in(office.hub.data) as papers:
        signed = file_signed_paper(papers)
        council = Council(office, papers, record)
        clerk = council.clerk
        assert f'value="{signed}" checked' in clerk.open(PAGE).text
        preview = council.previews(document=None)
        assert "1 issued resolution is left out" in clerk.page
        council.publishes(preview)
        assert (published(council), gold_link(clerk, ONE)) == ([], PAGE)
        assert f'value="{signed}" checked' not in clerk.open(PAGE).text

        preview = council.previews(document=[signed])
        assert "left out of Resolutions" not in clerk.page
        council.publishes(preview, day=day_ahead(3), hour="8h")
        (key,) = published(council)
        assert [council.reads(f"/resolutions/{key}", days).status_code for days in (0, 5)] == [
            404,
            200,
        ]
        clerk.open(PAGE)
        clerk.fill_in(WITHDRAW, waiting="1")
        assert published(council) == []

        council.publishes(council.previews(), day="", hour="")
        council.publishes(council.previews(names=None))
        assert published(council) == [key]
        assert "hai triệu đồng" in council.reads(f"/resolutions/{key}").text

        own = f"/office/publishing/editions/resolutions/{key}"
        clerk.open(own)
        clerk.fill_in(f"{own}/withdraw")
        council.publishes(council.previews(names="on"))
        assert published(council) == []

        archive = f"{ONE}/archive"
        assert gold_link(clerk, ONE) == archive
        clerk.open(archive)
        clerk.fill_in(archive)
        work_off(papers, PACK[Part.OPEN])
        assert gold_link(clerk, ONE) == archive
        assert clerk.browser.get(f"{archive}/open").status_code == 200
        assert gold_link(clerk, ONE) == "/office/next-session"
        _annulling_takes_the_file_off(council, int(signed))


def _annulling_takes_the_file_off(council, signed):
    papers, file = council.papers, f"/sessions/1/documents/{signed}"
    with papers.change() as tx:  # make the drawn page stand for the signed file
        paper = tx.connection.execute(select(outgoing).filter_by(subject="resolution:1:nq")).one()
        rendition = tx.connection.scalar(select(versions.c.rendition).filter_by(id=signed))
        tx.connection.execute(renditions.update().filter_by(id=rendition).values(source=paper.pdf))
        tx.update(documents, papers.documents[signed], number=paper.notation)
    addresses = file, f"{file}?version=2"
    assert [council.reads(path).status_code for path in addresses] == [200, 200]
    with papers.change() as tx:
        recall(tx, paper, "Ký nhầm bản")
    assert [council.reads(path).status_code for path in addresses] == [404, 404]
    assert file not in council.reads("/sessions/1").text
