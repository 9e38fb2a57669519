"""Saving, limits and the export, through the real pages on both databases."""

import pytest

from db.engine import write
from hub.auth.keys import FILE, load_key
from hub.auth.service import Door
from office.sessions.documents.notes.notebook import MOST_BYTES, MOST_NOTES
from office.sessions.documents.notes.tables import notes
from office.sessions.documents.operations import address
from office.sessions.documents.pipeline.erasure import erase
from office.sessions.documents.tables import versions
from tests.hub.auth.hall import ADMIN, CLERK, HA, SON
from tests.office.backoffice import BackOffice
from tests.office.kit.register.stock import on_sqlite
from tests.office.sessions.documents.notes.device import QUESTION, Device, dark_parts
from tests.office.sessions.documents.papers import Papers

PAGE = ["Mức hỗ trợ sau bão"]


@pytest.fixture
def papers(backoffice: BackOffice) -> Papers:
    return Papers(backoffice.office, backoffice.doors.settings)


@pytest.fixture
def mine(backoffice: BackOffice) -> Device:
    return Device(backoffice.signed_in(HA, Door.SEAT))


def test_notes_follow_their_owner_and_reach_nobody_else(
    backoffice: BackOffice, papers: Papers, mine: Device
) -> None:
    version = papers.add(PAGE)
    first = mine.edit(version, "same")
    assert mine.save(first, first, mine.edit(0, kind="speech", text="Kính thưa")) == [None] * 3
    for person, door in ((SON, Door.SEAT), (CLERK, Door.DESK), (ADMIN, Door.DESK)):
        other = Device(backoffice.signed_in(person, door))
        assert other.exported() == ["Ghi chú của tôi", "Chưa có ghi chú nào."]
        assert other.send(first, person=HA).status_code == 404  # the outbox of the one before
        other.save(other.edit(version, "same", f"{mine.writer}.1", text=person))
        assert other.texts() == [person]
    assert Device(backoffice.signed_in(HA, Door.SEAT)).texts() == [QUESTION, "Kính thưa"]


def test_a_tablet_gets_only_what_is_new_and_can_tell_a_deletion(
    papers: Papers, mine: Device
) -> None:
    version, earlier = papers.add(PAGE), papers.add(PAGE, session=7)
    first = mine.edit(version)
    (told,) = mine.send(first, mine.edit(earlier, text="Kỳ trước")).json()["versions"]
    known = {version: told["sum"]}
    assert mine.texts(known=known) == []
    assert mine.texts(known=known, document=papers.documents[earlier]) == ["Kỳ trước"]
    mine.save(mine.edit(version, text="Mới"), first | {"step": 9, "note": None})
    (now,) = mine.send(known=known).json()["versions"]
    assert [now["sum"]] == [one["revision"] for one in now["newer"]]


@pytest.mark.both_databases
def test_notes_outlast_a_withdrawal_and_go_with_a_state_secret(
    backoffice: BackOffice, papers: Papers, mine: Device
) -> None:
    withdrawn, secret, lent = papers.add(PAGE), papers.add(["Mật"]), papers.add(PAGE, to=[HA])
    draft, theirs = papers.add(PAGE, issued=False), papers.add(PAGE, to=[SON])
    mine.save(mine.edit(secret, text="mật"), mine.edit(lent, text="trước"))
    papers.withdraw(withdrawn)
    with papers.change() as tx:
        address(tx, papers.documents[lent], [SON])
    erase(
        papers.office, papers.settings, dict(backoffice.rows(versions, "id", "rendition"))[secret]
    )
    late = [
        mine.edit(one, text=f"sau {one}") for one in (withdrawn, lent, secret, draft, theirs, 99)
    ]
    assert mine.save(*late) == [None] * 6  # no answer tells which of them exist
    assert mine.texts() == [f"sau {withdrawn}", f"sau {lent}", "trước"]
    assert sorted(backoffice.rows(notes, "version")) == [(withdrawn,), (lent,), (lent,)]


@on_sqlite
def test_a_bad_edit_or_a_damaged_row_harms_no_other(papers: Papers, mine: Device) -> None:
    version = papers.add(PAGE)
    mine.save(mine.edit(version, "damaged"))
    with write(papers.office) as connection:
        connection.execute(notes.update().values(sealed=b"\0" * 80))
    bad = [7, mine.edit(version, "a b"), mine.edit(version, y=-1), mine.edit(10**12)]
    bad += [mine.edit(version, text="a" * 20_001), mine.edit(version, strokes=[[]])]
    *refused, good = mine.save(*bad, mine.edit(version, text="\0<b>"))
    assert (set(refused), good) == ({"Ghi chú quá dài hoặc bị lỗi nên chưa lưu được."}, None)
    assert mine.texts() == ["\0<b>"]
    assert [mine.post(junk).status_code for junk in ("", "[]", "{" * 9000)] == [400] * 3
    assert mine.send(*[mine.edit(version)] * 21).status_code == 400


@pytest.mark.parametrize(("count", "size"), [(MOST_NOTES - 1, 1), (1, MOST_BYTES - 400)])
def test_a_full_notebook_says_so_and_takes_more_after_a_deletion(
    backoffice: BackOffice, papers: Papers, mine: Device, count: int, size: int
) -> None:
    version, elsewhere = papers.add(PAGE), papers.add(PAGE, session=7)
    first, second = mine.edit(version), mine.edit(version)
    mine.save(first)
    ((owner,),) = backoffice.rows(notes, "owner")
    filler = {"owner": owner, "version": version, "revision": 0, "sealed": b"\0" * size}
    with write(papers.office) as connection:
        connection.execute(notes.insert(), [{"id": str(id), **filler} for id in range(count)])
    full, other_session = mine.save(second, mine.edit(elsewhere))
    assert ("đã đầy" in str(full), other_session) == (True, None)
    assert mine.save(first | {"step": 9, "note": None}, second) == [None, None]


@pytest.mark.slow
@on_sqlite
def test_the_export_has_all_sessions_or_one_document(papers: Papers, mine: Device) -> None:
    first, other = papers.add(PAGE), papers.add(PAGE, title="Tờ trình", session=7)
    mine.save(mine.edit(first), mine.edit(other, text="Cũ", quote=""), mine.edit(0, kind="speech"))
    papers.withdraw(first)
    headings = [one.text for one in mine.word_file().paragraphs if one.style.name == "Heading 1"]
    assert headings == ["Bài phát biểu", "Tờ trình, lần 1", f"{PAGE[0]}, lần 1 (đã thu hồi)"]
    own = mine.exported(f"?document={papers.documents[other]}")
    assert own == ["Ghi chú của tôi", "Tờ trình, lần 1", "Trang 2", "Cũ"]


@pytest.mark.slow
@on_sqlite
def test_ink_is_exported_on_its_page_unless_that_is_withdrawn(papers: Papers, mine: Device) -> None:
    first = papers.add(PAGE)
    second = papers.revise(first, PAGE)
    ink = {"kind": "ink", "page": 1, "strokes": [[[50, 300], [90, 400]]]}
    mine.save(mine.edit(first, **ink), mine.edit(second, **ink))
    papers.withdraw(first)
    assert dark_parts(mine.word_file()) == [(True, False), (True, True)]


@pytest.mark.slow
def test_notes_outlast_a_replaced_key(backoffice: BackOffice, mine: Device) -> None:
    mine.save(*(mine.edit(0, name, kind="speech", text=name) for name in ("kept", "old")))
    folder = backoffice.doors.settings.keys_dir
    (folder / FILE).write_bytes(bytes(32))
    object.__setattr__(backoffice.doors, "key", load_key(folder))  # as a restart would
    later = Device(backoffice.signed_in(HA, Door.SEAT))
    later.save(later.edit(0, "old", f"{mine.writer}.2", kind="speech", text="new"))
    assert later.texts() == ["kept", "new"]
