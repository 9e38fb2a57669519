"""Notes beside a real sitting: on its disk, behind closed doors, and with another key."""

from pathlib import Path

import pytest

from hub.auth.keys import Key
from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting
from office.sessions.documents.access import Reader
from office.sessions.documents.notes.notebook import Notebook
from office.sessions.documents.notes.tables import notes
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES
from tests.hub.past import HELD
from tests.nghitruong.cli.copy_helpers import nghitruong
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.notes.device import QUESTION, Device
from tests.office.sessions.documents.papers import Papers, papers_in

pytestmark = pytest.mark.slow

ITEM = "1"
CLOSED = (
    (CLERK, RecordAttendance(sitting="B1", people=DELEGATES, kind=AttendanceKind.PRESENT)),
    (CHAIR, OpenSitting(sitting="B1")),
    (CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Mật")),
    (CHAIR, StartItem(item=ITEM)),
)


def test_no_file_of_the_hub_holds_a_note_and_no_row_names_its_owner(
    office: Secretariat, papers: Papers, tmp_path: Path
) -> None:
    version = papers.add()
    mine = Device(office.opens().visitor("A5", Door.SEAT))
    mine.save(mine.edit(version, "my-own-id", text="zzkhongaithay"))
    assert mine.exported()[-1] == "zzkhongaithay"
    clerk = office.visitor("C1")
    assert clerk.browser.get("/shelf/search?q=zzkhongaithay").json()["hits"] == []
    written = b"".join(file.read_bytes() for file in tmp_path.rglob("*") if file.is_file())
    with papers.office.connect() as connection:
        row = connection.execute(notes.select()).one()
    assert row.sealed[:32] in written
    assert (b"zzkhongaithay" in written, b"my-own-id" in written) == (False, False)
    assert "A5" not in row.id + row.owner
    ours = office.hub.doors.key
    keys = (ours, "A5"), (ours, "A2"), (Key(bytes(32)), "A5")
    books = (Notebook(key, Reader(person=who, roles=frozenset())) for key, who in keys)
    assert [book.unseal(row.sealed) is not None for book in books] == [True, False, False]


@pytest.mark.long
def test_a_restored_backup_opens_its_notes_with_the_old_key(
    office: Secretariat, papers: Papers, tmp_path_factory: pytest.TempPathFactory
) -> None:
    version, stick, data = papers.add(), *map(tmp_path_factory.mktemp, ("stick", "data"))
    mine = Device(office.opens().visitor("A5", Door.SEAT))
    mine.save(mine.edit(version))
    for command, folder in (("backup", office.hub.data), ("restore", data)):
        told = nghitruong(command, stick, "--data", folder)
        assert told.returncode == 0, told.stderr
    book = Notebook(office.hub.doors.key, Reader(person="A5", roles=frozenset()))
    with papers_in(data) as restored, restored.office.connect() as connection:
        sealed = connection.execute(book.shown(notes.c.sealed)).scalar_one()
    assert QUESTION.encode() in (book.unseal(sealed) or b"")


def test_notes_are_saved_and_exported_after_the_session_has_ended(
    office: Secretariat, papers: Papers
) -> None:
    version = papers.add()
    mine = Device(office.opens(None, *HELD).visitor("A5", Door.SEAT))
    assert mine.save(mine.edit(version)) == [None]
    assert mine.exported()[-1] == QUESTION


def test_a_closed_sitting_withholds_its_items_notes_and_still_saves_them(
    office: Secretariat, papers: Papers
) -> None:
    behind, beside = papers.add(item=ITEM), papers.add()
    mine = Device(office.opens(None, *CLOSED).visitor("A5", Door.SEAT))
    assert mine.save(mine.edit(behind), mine.edit(beside, text="Công khai")) == [None, None]
    assert mine.texts(document=papers.documents[behind]) == ["Công khai"]
    assert QUESTION not in mine.exported()
    with papers.office.connect() as connection:
        assert len(connection.execute(notes.select()).all()) == 2
