"""An archive from when minutes stated reasons restores, and its reason then goes nowhere."""

import shutil
import tarfile
from pathlib import Path

import pytest
from msgspec import json
from msgspec.structs import replace
from sqlalchemy import select

from hub.errors import UserError
from office.decisions.record.loader import account_in
from office.decisions.record.minutes.queries import load_history, submitted_entries
from office.decisions.record.minutes.tables import with_reasons
from office.kit.files.content import read_stored_file
from office.papers.outgoing.operations import check_signing
from office.papers.outgoing.tables import outgoing
from office.public.publishing import editions, tables
from office.public.publishing.editions import EditionDraft
from office.public.publishing.sessions import public
from office.public.publishing.sessions.choices import on_offer, withheld_for_reasons
from office.public.publishing.sessions.earlier_minutes import MEND, queue_mending
from office.public.publishing.sessions.jobs import _document, _minutes
from office.public.publishing.sessions.serializers import SessionSerializer
from office.public.publishing.sessions.shapes import SESSIONS, Minutes
from office.sessions.documents.tables import renditions, versions
from tests.nghitruong.cli.typed import asked, done
from tests.office.decisions.record.archive.folder_helpers import all_words, facts_of
from tests.office.decisions.record.archive.sessions import VI, verified
from tests.office.public.publishing.council import portal_on, soon
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import Papers, papers_in

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]

REASON = "Nằm viện điều trị"


@pytest.fixture(scope="module")
def restored(tmp_path_factory: pytest.TempPathFactory, bundled: None) -> Path:
    folder = tmp_path_factory.mktemp("restored")
    with tarfile.open(Path(__file__).with_name("536068b02-archive.tar.xz")) as packed:
        packed.extractall(folder, filter="data")
    done(asked("restore", folder / "archive", "--data", folder / "data"))
    return folder / "data"


@pytest.fixture
def data(restored: Path, tmp_path: Path) -> Path:
    return shutil.copytree(restored, tmp_path / "data")


def minutes_of(papers: Papers):
    with papers.office.connect() as connection:
        return load_history(connection, 1).issued[0]


def file_minutes(papers: Papers, version: int) -> None:
    """Make a document's file the signed minutes, as when they go to the next session."""
    pdf = minutes_of(papers).pdf
    own = renditions.c.id.in_(select(versions.c.rendition).filter_by(id=version))
    with papers.change() as tx:
        tx.connection.execute(renditions.update().where(own).values(source=pdf, pdf=pdf))


def test_the_portal_loses_the_reason_in_every_version(data: Path) -> None:
    with papers_in(data) as papers:
        account, paper = account_in(papers.settings, papers.office, 1), minutes_of(papers)
        other, signed = papers.add(session=1, item="mo"), papers.add(session=1, item="mo")
        with papers.change() as tx:
            lines = [entry.paragraph.text for entry in submitted_entries(tx.connection, paper.id)]
            offered = (each for each in on_offer(tx.connection, 1) if each.id in (other, signed))
            documents = tuple(_document(each, []) for each in offered)
            session = replace(SessionSerializer(account, names=True).session(), documents=documents)
            assert REASON in str(lines)
            assert REASON not in str(_minutes(tx.connection, account, session))
            for last in ("Bản một", "Bản hai"):
                old = replace(session, minutes=Minutes((*lines, last), signed=True))
                content = json.decode(json.encode(old))
                del content["minutes"]["screened"]
                draft = EditionDraft(title=session.name, day=paper.day, content=content)
                editions.publish(tx, SESSIONS, "1", draft)
        file_minutes(papers, signed)
        scan = papers.add(session=1, item="mo", number=paper.notation, day=paper.day)
        with portal_on(papers.office, papers.settings, soon()) as citizen:
            assert citizen.get("/sessions/1/minutes").status_code == 404
            queue_mending(papers.office)
            work_off(papers, MEND)
            page = citizen.get("/sessions/1/minutes").text
            assert "Vắng có lý do (15): Nguyễn Văn A71; " in page
        with papers.office.connect() as connection:
            assert REASON not in "".join(connection.scalars(select(tables.editions.c.content)))
            for version in (1, 2):
                shown = public.session(connection, 1, soon(), version)
                assert (bool(shown.minutes), shown.document_ids) == (True, {other})
            assert {other, signed, scan} & {each.id for each in on_offer(connection, 1)} == {other}
            assert withheld_for_reasons(connection, 1)


def test_a_paper_that_states_a_reason_cannot_be_signed(data: Path) -> None:
    with papers_in(data) as papers:
        office, settings, paper = papers.office, papers.settings, minutes_of(papers)
        with papers.change() as tx:  # the resolution states none, and is cleared
            other = tx.connection.scalar(select(outgoing.c.id).where(outgoing.c.id != paper.id))
            tx.connection.execute(with_reasons.insert().values(paper=other, checked=False))
        with pytest.raises(UserError, match="states_reasons"):
            check_signing(office, settings, paper.id)
        with office.connect() as connection:
            assert connection.execute(select(with_reasons)).all() == [(paper.id, True)]


def test_only_the_whole_record_has_the_signed_minutes(data: Path, tmp_path: Path) -> None:
    with papers_in(data) as papers:
        signed = read_stored_file(papers.settings, minutes_of(papers).pdf)
        file_minutes(papers, papers.add(session=1, item="mo", title="Biên bản kỳ họp trước"))
    ordinary, whole = tmp_path / "ordinary", tmp_path / "whole"
    done(asked("archive", "1", "--data", data, "--out", ordinary, **VI))
    assert REASON not in all_words(ordinary)
    assert signed not in [file.read_bytes() for file in ordinary.rglob("*.pdf")]
    assert "results recounted: 2" in done(verified(ordinary))
    facts = facts_of(ordinary)
    assert facts["records"][0]["files"][0] == "minutes/bien-ban-luoc.pdf"
    assert "Biên bản kỳ họp trước" in facts["notices"][-1]
    done(asked("archive", "1", "--data", data, "--out", whole, "--whole", **VI))
    assert (whole / "minutes/bien-ban.pdf").read_bytes() == signed
