"""A5 was a delegate of the last term, and a namesake has had that id in this one."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from hub.auth import accounts
from hub.auth.service import DAY, Door
from hub.clock import localtime
from hub.meeting.kinds import RequestKind
from office.council.roster.contacts import Contact, load_contacts
from office.council.roster.operations import add_delegate
from office.council.roster.queries import term_on
from office.council.roster.rules import Delegate
from office.kit.changes import change
from office.kit.notices.inbox import list_notices
from office.public.publishing import editions
from office.public.publishing.sessions import public
from office.sessions.documents.access import Reader
from office.sessions.documents.notes.notebook import Notebook
from office.sessions.documents.notes.tables import notes
from tests.hub.auth.hall import THE_HUB
from tests.office.administration.parting.helpers import (
    GROUP,
    PART,
    PARTING,
    SECOND,
    enter_two_terms,
)
from tests.office.council.roster.lists import serving
from tests.office.public.delegate_messages.council import FIVE, page, submit
from tests.office.sessions.documents.notes.device import QUESTION, Device
from tests.office.sessions.documents.offline.helpers import leased
from tests.portal.live.published import session
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

pytestmark = pytest.mark.slow


@pytest.fixture
def joined(council):
    council.start()
    enter_two_terms(council.office)
    return council


def newcomer(council):
    (person,) = serving(council.office, "2024-01-01").keys() - {"A1", "A4"}
    return person


def contact(council):
    with council.office.connect() as connection:
        return load_contacts(connection)["A5"]


def notices_of(council, person):
    with council.office.connect() as connection:
        return {notice.id for notice in list_notices(connection, person)}


def test_parting_ends_sign_ins_and_locks_what_is_private_until_it_is_taken_back(joined):
    doors, before = joined.secretariat.hub.doors, serving(joined.office, "2020-01-01")
    accounts.new_card(doors, "A5", THE_HUB, joined.now)
    joined.secretariat.pin_of("A5")
    joined.write("Đường vào xóm bị ngập")
    wait_until(lambda: notices_of(joined, "A5"), PATIENCE)  # a message that she has read gets none
    tablet = joined.delegate()
    device = Device(tablet)
    assert device.save(device.edit(0, kind="speech")) == [None]
    page(tablet, "/my/messages/1")
    told = notices_of(joined, "A5")
    assert told

    assert "Đã tách thành hai người" in submit(joined.clerk, PART)
    later = newcomer(joined)
    assert later != "A5"
    assert serving(joined.office, "2020-01-01") == before
    moved = serving(joined.office, "2024-01-01")[later]
    assert (moved.born, moved.group) == ("1994-02-01", "Tổ 1")
    assert tablet.open("/my/messages/1").status_code == 303
    for person in ("A5", later):
        account = accounts.find(doors, person)
        assert (account.has_card, account.has_pin) == (False, False)
        assert joined.delegate(person).open("/my/messages/1").status_code in (403, 404)
        assert not told & notices_of(joined, person)
    assert contact(joined) == Contact()
    page(joined.clerk, "/office/delegate-messages?view=office")
    assert "/office/delegate-messages/1" in joined.clerk.page
    assert "đã tách" in page(joined.clerk, f"/office/people/{later}")

    assert "Đã gộp lại" in submit(joined.clerk, PARTING, f"{PARTING}/rejoin")
    assert newcomer(joined) == "A5"
    assert accounts.find(doors, later).closed
    assert contact(joined).email == "binh@example.org"
    assert told <= notices_of(joined, "A5")
    assert "ngập" in page(joined.delegate(), "/my/messages/1")


def test_notes_open_for_neither_and_come_back(joined):
    def texts(person):
        notebook = Notebook(
            joined.secretariat.hub.doors.key, Reader(person=person, roles=frozenset())
        )
        with joined.office.connect() as connection:
            rows = connection.scalars(notebook.shown(notes.c.sealed))
            return [QUESTION in notebook.unseal(sealed).decode() for sealed in rows]

    device = Device(joined.delegate())
    assert device.save(device.edit(0, kind="speech")) == [None]
    assert texts("A5") == [True]
    submit(joined.clerk, PART)
    assert texts("A5") == texts(newcomer(joined)) == []
    submit(joined.clerk, PARTING, f"{PARTING}/rejoin")
    assert texts("A5") == [True]


def test_offline_copies_get_another_key(joined):
    def key():
        tablet = joined.secretariat.stranger()
        tablet.browser.cookies.update(joined.secretariat.hub.cookies("A5", Door.SEAT, "tablet"))
        return leased(tablet)

    before = key()
    assert key() == before
    submit(joined.clerk, PART)
    assert key() != before


def test_a_mandate_is_cut_in_two_and_mended(joined):
    before = serving(joined.office, "2024-01-01")
    page(joined.clerk, PART)
    for day in ("31/02/2023", "01/01/2000", ""):
        assert joined.clerk.fill_in(PART, day=day).status_code == 400
    submit(joined.clerk, PART, day="01/03/2023")
    assert "A5" in serving(joined.office, "2023-02-28")
    assert serving(joined.office, "2023-03-01")[newcomer(joined)].group == "Tổ 1"
    submit(joined.clerk, PARTING, f"{PARTING}/rejoin")
    assert serving(joined.office, "2024-01-01") == before


def test_somebody_who_is_parted_from_their_only_mandate_keeps_a_page(joined):
    with change(joined.office, THE_HUB, 1) as tx:
        term = term_on(tx.connection, SECOND)
        add_delegate(tx, term, SECOND, Delegate(person="B7", name="Lê Văn Bảy", positions=GROUP))
    submit(joined.clerk, "/office/people/B7/part", day="01/07/2021")
    assert '"/office/people/B7"' in joined.clerk.open(PARTING).text
    assert PARTING in joined.clerk.open("/office/people/B7").text


def test_a_clerk_cannot_end_an_administrators_sign_in(council):
    council.start()
    enter_two_terms(council.office, ("admin", "C1"))
    for person, refusal in (("admin", "quản trị viên"), ("C1", "đồng nghiệp")):
        page(council.clerk, path := f"/office/people/{person}/part")
        assert council.clerk.fill_in(path).status_code == 400
        assert refusal in council.clerk.refusal()


def test_the_portal_gives_each_their_own_sessions(joined):
    def speakers():
        with joined.office.connect() as connection:
            published = public.sessions(connection, joined.now)
        return {it.id: (it.delegates[0].key, it.speeches[0].delegate) for it in published}

    roll = (public.Delegate(key=FIVE, name="Nguyễn Văn A5", title="", group=""),)
    for number, day in ((1, SECOND), (2, SECOND - timedelta(days=1))):
        speech = public.Speech(
            session=number, id="1", sitting="B1", item="", kind=next(iter(RequestKind)), speaker="",
            title="", group="", delegate=FIVE, at=localtime(joined.now), seconds=1,
        )  # fmt: skip
        content = replace(session(()), id=number, delegates=roll, speeches=(speech,))
        draft = editions.EditionDraft(title=content.name, day=day, content=content)
        with change(joined.office, THE_HUB, joined.now - DAY) as tx:
            editions.publish(tx, public.SESSIONS, str(number), draft, 0)
    submit(joined.clerk, PART)
    later = public.delegate_key(newcomer(joined))
    assert speakers() == {1: (later, later), 2: (FIVE, FIVE)}
    submit(joined.clerk, PARTING, f"{PARTING}/rejoin")
    assert speakers() == {1: (FIVE, FIVE), 2: (FIVE, FIVE)}
