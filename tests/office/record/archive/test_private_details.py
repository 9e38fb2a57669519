"""Neither the portal nor the ordinary archive has a person's details or what is blacked out."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from msgspec.structs import replace

from hub.app.operations import enrol
from hub.meeting.state.vote_state import THE_DRAFT
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.documents.dossiers.paths import public_copy_path
from office.documents.operations import address
from office.publishing import editions
from office.publishing.sessions import public
from office.publishing.sessions.earlier_minutes import MEND, queue_mending
from office.publishing.sessions.jobs import _minutes
from office.publishing.sessions.serializers import SessionSerializer
from office.publishing.sessions.shapes import SESSIONS, Minutes
from office.record.loader import account_in
from office.record.minutes.tables import edits
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.documents.dossiers.sittings import work_off
from tests.office.documents.papers import papers_in
from tests.office.documents.redaction.files import SECRET, build, line, sign, text_of
from tests.office.documents.redaction.importing import issue_file
from tests.office.publishing.council import soon
from tests.office.record.archive.sessions import Held, stored
from tests.office.record.archive.test_views import PAGE, work
from tests.office.secretariat import Secretariat

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]
ADDED = "Ông Lương Gia Bảo vắng vì đang điều trị ung thư tụy, CCCD 040170099887"
WHY = "Đại biểu Lương Gia Bảo đi cấp cứu vì đột quỵ nên bấm nhầm"


class Troubled(Held):
    """The resolution's vote is repeated and another is annulled, both because of an illness."""

    def decided(self, item: str, title: str) -> None:
        super().decided(item, title)
        again = self.ask(CLERK, PrepareVote(title=title, item=item, about=THE_DRAFT))
        self.ask(CHAIR, OpenVote(vote=again, repeat_reason=WHY))
        self.pressed(again)
        self.over(again)
        self.ask(CHAIR, AnnulVote(vote=self.voting(title="Giải lao"), reason=WHY))


def leaks(words: str) -> list[str]:
    return [each for each in ("tụy", "040170099887", "đột quỵ", SECRET) if each in words]


def add_line(papers) -> None:
    empty = dict.fromkeys(("after", "item", "original", "reason"), "")
    row = {"session": 1, "layer": "open", "key": "added:1", "event": 5, "text": ADDED, "at": 1}
    with papers.change() as tx:
        more = {"style": "body", "bold": [], "author": CLERK, "holds": True}
        tx.connection.execute(edits.insert().values(empty | row | more))


def test_new_and_stored_editions_are_masked(tmp_path) -> None:
    with papers_in(stored(tmp_path / "data", Troubled())) as papers:
        add_line(papers)
        account = account_in(papers.settings, papers.office, 1)
        session = SessionSerializer(account, names=True).session()
        with papers.change() as tx:
            minutes = _minutes(tx.connection, account, session)
            assert "Ông Lương Gia Bảo […], […]" in minutes.lines
            assert leaks(str((session, minutes))) == []
            votes = tuple(replace(vote, repeat_reason=WHY) for vote in session.votes)
            old = replace(session, votes=votes, minutes=Minutes((ADDED,), signed=False))
            draft = editions.EditionDraft(title="Kỳ họp", day=votes[0].at.date(), content=old)
            editions.publish(tx, SESSIONS, "1", draft)
        queue_mending(papers.office)
        work_off(papers, MEND)
        with papers.office.connect() as connection:
            shown = public.session(connection, 1, soon())
        assert (shown.minutes.lines, leaks(str(shown))) == (("Ông Lương Gia Bảo […], […]",), [])


def readable(name: str, content: bytes) -> str:
    if name.endswith((".docx", ".xlsx")):
        with ZipFile(BytesIO(content)) as file:
            return "".join(readable(each, file.read(each)) for each in file.namelist())
    is_real_pdf = name.endswith(".pdf") and b"startxref" in content  # `stored` makes stand-ins
    return text_of(content) if is_real_pdf else content.decode(errors="ignore")


def test_the_ordinary_archive_is_masked_and_follows_its_documents(office: Secretariat) -> None:
    stored(office.hub.data, record := Troubled())
    enrol(office.hub.doors, record.meeting, office.hub.clock.now())
    office.hub.start()
    clerk, signed = office.visitor("C1"), build(line(f"{SECRET} da ky"), edit=sign)
    with papers_in(office.hub.data) as papers:
        add_line(papers)
        for content in (build(line(f"{SECRET} con lai")), signed):
            path = public_copy_path(issue_file(papers, content))
            clerk.open(path)
            assert clerk.fill_in(f"{path}?page=1", act="phrase", phrase=SECRET).status_code == 303
        clerk.open(PAGE)
        clerk.fill_in(PAGE)
        work(office)
        with ZipFile(BytesIO(clerk.browser.get(f"{PAGE}/open").content)) as packed:
            files = {name: packed.read(name) for name in packed.namelist()}
        texts = {name: readable(name, content) for name, content in files.items()}
        assert [files[name] for name in texts if leaks(texts[name])] == [signed]
        viewer = texts["ky-hop-1/viewer/session.js"]
        assert all(kept in viewer for kept in ("con lai", "da ky", "Lương Gia Bảo […]"))
        assert sum("con lai" in texts[name] for name in texts if name.endswith(".pdf")) == 1
        assert "no longer be downloaded" not in clerk.open(PAGE).text
        with papers.change() as tx:
            address(tx, 1, ["A5"])
    assert clerk.browser.get(f"{PAGE}/open").status_code == 303
    assert "no longer be downloaded" in clerk.open(PAGE).text
    assert f'href="{PAGE}/open"' not in clerk.page
