"""A meeting from its form to its cancellation, as organizer, members and guests see it."""

import re
from datetime import date
from io import BytesIO

import pytest
from sqlalchemy import func, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.auth.service import DAY, Door
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.people import Role
from hub.settings import Settings
from nghitruong.demo.zalo import Zalo, serving
from office.administration.admin.audit.queries import LogFilter, read_log
from office.kit.changes import change
from office.kit.files.content import save_file
from office.kit.jobs import Job
from office.kit.notices.tables import notice
from office.kit.rights.tables import post, suspension
from office.kit.zalo.tables import messages
from office.planning.invitations.mail import OUTBOX
from office.planning.invitations.tables import announcements, invitations, mails
from office.sessions.documents.operations import Facts, add_document, address, issue
from office.sessions.documents.tables import renditions
from office.sessions.members.addresses import keep_address
from tests.hub.meeting.sentences import ADMIN, CLERK
from tests.office.planning.invitations.helpers import GUEST, MEETING, NEW, OWN, USUAL, send, start
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.meetings.council import BUDGET, STANDING
from tests.office.sessions.members.conftest import postbox
from tests.office.sessions.members.council import Postbox, invitation_in
from tests.support.pace import PATIENCE

__all__ = ["postbox"]
pytestmark = pytest.mark.slow


def is_refused(visitor: Visitor, path: str, reason: str = "doors.no_page") -> bool:
    response = visitor.browser.get(path)
    return response.is_client_error and text("vi", reason) in response.text


def start_with_mail(office: Secretariat, postbox: Postbox) -> Visitor:
    for name, value in postbox.settings.items():
        office.hub.environment[f"NGHITRUONG_{name.upper()}"] = str(value)
    return start(office)


def link_in(content: str) -> str:
    return re.findall(r"/invitation/[\w-]{40,}", content)[0]


def test_mails_follow_the_meeting(office: Secretariat, postbox: Postbox) -> None:
    head = start_with_mail(office, postbox)
    with office.tables() as engine, change(engine, ActingUser(CLERK, ""), 1) as tx:
        keep_address(tx, "A12", "a12@example.test", "vi")
    send(head, NEW, **USUAL, outside=GUEST)
    invited = postbox.take(2)
    link = link_in(invited["AN"].get_body().get_content())
    guest = office.stranger()
    send(guest, link, reply="accepted")
    assert "Sẽ dự" in guest.page
    assert link not in guest.browser.get(f"{link}/calendar").text

    send(head, f"{MEETING}/edit", hour="14h")
    moved = postbox.take(2)
    assert guest.fill_in(link, reply="accepted").status_code == 400
    assert "Chưa trả lời" in guest.page
    send(head, f"{MEETING}/cancel", reason="Bão số 3")
    with office.tables() as engine, engine.connect() as connection:
        assert set(connection.scalars(select(notice.c.link))) == {"/my/invitations"}
    events = [invitation_in(box["A12"]) for box in (invited, moved, postbox.take(2))]
    assert [(event["METHOD"], event["SEQUENCE"], event["DTEND"]) for event in events] == [
        ("REQUEST", "0", "03-26 10:00"),
        ("REQUEST", "1", "03-26 16:00"),
        ("CANCEL", "2", "03-26 16:00"),
    ]
    assert len({event["UID"] for event in events}) == 1
    guest.open(link)
    assert "Bão số 3" in guest.page
    assert "Đất đai" not in guest.page


def test_each_meeting_of_a_series_has_its_own_invitation(
    office: Secretariat, postbox: Postbox
) -> None:
    def received(count: int) -> list[tuple[str, str, str]]:
        events = (invitation_in(postbox.mails.get(timeout=PATIENCE)) for _ in range(count))
        return sorted((one["UID"].split("@")[0], one["METHOD"], one["SEQUENCE"]) for one in events)

    def held() -> list[str]:
        query = mails.select().where(mails.c.next_at > office.hub.clock.now() + DAY).order_by("id")
        with office.tables() as engine, engine.connect() as connection:
            return [f"{localtime(row.next_at):%m-%d %H:%M}" for row in connection.execute(query)]

    def send_next_held() -> None:
        now = office.hub.clock.now()
        settings = Settings(data_dir=office.hub.data, origins=(office.hub.url,), **postbox.settings)
        first = select(func.min(mails.c.id)).where(mails.c.next_at > now + DAY).scalar_subquery()
        with office.tables() as engine:
            with write(engine) as connection:
                connection.execute(mails.update().filter_by(id=first).values(at=now, next_at=now))
            context = {"now": now, "office": engine, "settings": settings, "owner": None}
            OUTBOX.send_waiting(Job(id=0, args={}, done=0, progress=lambda *_: None, **context))

    head = start_with_mail(office, postbox)
    with office.tables() as engine, change(engine, ActingUser(CLERK, ""), 1) as tx:
        keep_address(tx, "A12", "a12@example.test", "vi")
    send(head, NEW, **USUAL | {"day": "04/06/2041"}, repeat="weekly", count="3")
    assert received(1) == [("meeting-2", "REQUEST", "0")]
    assert held() == ["05-14 08:00", "05-21 08:00"]
    send_next_held()
    assert received(1) == [("meeting-3", "REQUEST", "0")]
    send(head, f"{MEETING}/edit", scope="following", day="04/06/2041", hour="09:00")
    assert received(2) == [("meeting-2", "REQUEST", "1"), ("meeting-3", "REQUEST", "1")]
    assert held() == ["05-21 09:00"]
    send(head, f"{MEETING}/cancel", scope="following")
    assert received(2) == [("meeting-2", "CANCEL", "2"), ("meeting-3", "CANCEL", "2")]
    assert held() == []


@pytest.mark.long
def test_members_and_guests_hear_by_zalo(office: Secretariat, postbox: Postbox) -> None:
    with serving(Zalo()) as settings:
        for name, value in (postbox.settings | settings).items():
            office.hub.environment[f"NGHITRUONG_{name.upper()}"] = str(value)
        head = start(office)
        send(office.visitor("A12"), "/my/zalo", phone="0912345678")
        send(head, NEW, **USUAL, outside=GUEST)
        link = link_in(postbox.take(1)["AN"].get_body().get_content())
        send(office.stranger(), f"{link}/zalo", phone="0912345679")
    query = messages.select().filter_by(notice=None)
    with office.tables() as engine, engine.connect() as connection:
        queued = {(row.recipient, row.path) for row in connection.execute(query)}
    assert queued >= {("person:A12", OWN), ("address:an@example.test", "")}


@pytest.mark.slow
def test_invitations_follow_the_posts(office: Secretariat, postbox: Postbox) -> None:
    head = start_with_mail(office, postbox)
    with office.tables() as engine, change(engine, ActingUser(CLERK, ""), 1) as tx:
        for person in ("A12", "A21"):
            keep_address(tx, person, f"{person.lower()}@example.test", "vi")
    send(head, NEW, **USUAL)
    postbox.take(1)
    with office.tables() as engine, change(engine, ActingUser(CLERK, ""), 1) as tx:
        held = tx.connection.scalar(select(post.c.id).filter_by(person="A12"))
        tx.update(post, held, person="A21")
    methods = {who: invitation_in(mail)["METHOD"] for who, mail in postbox.take(2).items()}
    assert methods == {"A12": "CANCEL", "A21": "REQUEST"}


def test_a_member_who_is_suspended_until_the_meeting_is_mailed_no_link(office, postbox):
    head = start_with_mail(office, postbox)
    with office.tables() as engine, change(engine, ActingUser(CLERK, ""), 1) as tx:
        for person in ("A11", "A12"):
            keep_address(tx, person, f"{person.lower()}@example.test", "vi")
        days = {"first_day": date(2020, 1, 1), "last_day": date(2041, 3, 1)}
        tx.insert(suspension, person="A12", paper="12", end_paper="13", **days)
    send(head, NEW, **USUAL)
    mails = {who: mail.get_body(("plain",)).get_content() for who, mail in postbox.take(2).items()}
    assert all("26/03/2041" in words for words in mails.values())
    assert {who: OWN in words for who, words in mails.items()} == {"A11": True, "A12": False}


def test_series(office: Secretariat) -> None:
    def times() -> list[str]:
        query = announcements.select().filter_by(cancelled=False).order_by("id")
        with office.tables() as engine, engine.connect() as connection:
            return [row.starts[5:] for row in connection.execute(query)]

    head = start(office)
    head.open(NEW)
    page = head.page
    for _ in range(2):  # the first answer was lost
        head.page = page
        assert head.fill_in(NEW, **USUAL, repeat="last", count="4").status_code == 303
    assert times() == ["03-26T08:00", "05-02T08:00", "05-28T08:00", "06-25T08:00"]
    assert [len(office.meeting(number).items) for number in (2, 3)] == [2, 0]
    send(head, "/office/meetings/5/edit", venue="Phòng 9", hour="09:00")
    send(head, "/office/meetings/4/cancel")
    send(head, "/office/meetings/3/edit", scope="following", day="25/04/2041", agenda="Phí\nRừng")
    assert times() == ["03-26T08:00", "04-25T08:00", "06-27T09:00"]
    last = office.meeting(5)
    assert last.session.venue == "Phòng 9"
    assert [item.title for item in last.items.values()] == ["Phí", "Rừng"]
    names = [office.meeting(number).session.name for number in (2, 3, 5)]
    assert names == [f"Cuộc họp Ban Pháp chế tháng {month}/2041" for month in (3, 4, 6)]
    head.open(f"{NEW}?like=5")
    assert "25/07/2041" in head.page
    send(head, "/office/meetings/3/cancel", scope="following")
    assert times() == ["03-26T08:00"]


def test_replies_with_card_and_pin(office: Secretariat) -> None:
    head = start(office)
    send(head, NEW, **USUAL)
    member = office.visitor("A12", Door.SEAT)
    assert OWN in member.open("/my").text
    assert "Địa chỉ thư của người dự thay" in member.open(OWN).text
    send(member, OWN, 400, reply="substitute")
    send(member, OWN, 400, reply="substitute", colleague="A13")
    send(member, OWN, reply="substitute", colleague="A21")
    substitute = office.meeting(2).people["A21"]
    assert (substitute.roles, substitute.mandate) == ((Role.BEHALF,), False)
    excuse = office.meeting(2).attendance["B1"]["A12"]
    assert (excuse.kind, excuse.reason) == ("absent_excused", "")
    other = office.visitor("A21", Door.SEAT)
    send(other, OWN, 400, reply="substitute", name="Vũ Hà")
    send(member, OWN, reply="declined", note="Đi công tác")
    assert is_refused(other, OWN)
    assert OWN not in member.browser.get("/my").text
    assert "Đi công tác" in head.browser.get(MEETING).text
    assert "báo vắng" in head.browser.get("/office/notices").text
    colleague = office.visitor("A13")
    colleague.open(MEETING)
    assert "Đi công tác" not in colleague.page
    for page in ("edit", "cancel", "people/A12"):
        assert is_refused(colleague, f"{MEETING}/{page}", "doors.not_allowed")
        assert is_refused(office.visitor(ADMIN), f"{MEETING}/{page}")
    assert list(office.meeting(2).attendance["B1"]) == ["A12"]
    send(head, f"{MEETING}/edit", day="27/03/2041")  # which asks everybody again
    assert office.meeting(2).attendance["B1"] == {}


def test_a_move_voids_a_substitute_whom_the_office_recorded(office: Secretariat) -> None:
    head = start(office)
    send(head, NEW, **USUAL)
    send(head, f"{MEETING}/people/A12", reply="substitute", colleague="A21", note="Họp nơi khác")
    send(head, f"{MEETING}/edit", venue="Phòng 2")
    assert list(office.meeting(2).attendance["B1"]) == ["A12"]
    send(head, f"{MEETING}/edit", hour="07:15")
    assert ("A21" in office.meeting(2).people, office.meeting(2).attendance["B1"]) == (False, {})
    assert "Họp nơi khác" not in head.page
    with office.tables() as engine, engine.connect() as connection:
        assert {row.reply for row in connection.execute(invitations.select())} == {""}


def test_guest_reads_only_what_is_shared(office: Secretariat) -> None:
    head = start(office)
    send(head, NEW, **USUAL, outside=GUEST, online="yes")
    page = re.findall(rf"{MEETING}/people/KM-\w+", head.page)[0]
    papers = {"Bản chung": (2, None), "Bản riêng": (2, ["A12"]), "Của kỳ họp": (1, None)}
    with office.tables() as engine:
        pdf = save_file(engine, Settings(data_dir=office.hub.data), BytesIO(b"%PDF-1.4"), 1)
    with office.tables() as engine, change(engine, ActingUser(CLERK, ""), 1) as tx:
        tx.connection.execute(
            renditions.insert().values(id=1, name="a.pdf", state="ready", pdf=pdf)
        )
        for title, (number, people) in papers.items():
            document, version = add_document(tx, Facts(session=number, title=title, item="1"), 1)
            address(tx, document, people)
            issue(tx, version)
        add_document(tx, Facts(session=2, title="Bản nháp"), 1)
    send(head, f"{MEETING}/edit", 400, agenda="Đất đai")
    head.open(page)
    head.fill_in(f"{page}?link", link="copy")
    link = link_in(head.page)
    guest = office.stranger()
    send(guest, link, reply="substitute", name="Vũ Hà")
    assert [title for title in (*papers, "Bản nháp") if title in guest.page] == ["Bản chung"]
    assert "Cán bộ" not in guest.page
    assert guest.browser.get(f"{link}/files/1").content == b"%PDF-1.4"
    assert all(is_refused(guest, f"{link}/files/{version}") for version in (2, 3, 4))
    call = re.findall(r'/join/[^"]+', guest.page)[0]
    head.fill_in(f"{page}?link", link="revoke")
    assert guest.browser.get(call).status_code == 200  # all guests share it
    assert "vẫn dẫn đến phòng chờ" in head.text()
    assert is_refused(guest, link)
    with office.tables() as engine:
        wanted = LogFilter(actions=("meeting_invitation", "link_issued", "link_ended"))
        logged = list(read_log(office.hub.engine, engine, wanted))
    assert "A12" not in {entry.subject for entry in logged}  # a member, who has no link
    logged = [entry for entry in logged if entry.subject == page.rpartition("/")[2]]
    assert sorted(entry.operation or entry.action for entry in logged) == [
        *("added", "changed", "link_ended", "link_issued")
    ]
    assert link.rpartition("/")[2] not in str(logged)


def test_clashes_name_only_known_meetings(office: Secretariat) -> None:
    send(start(office), NEW, **USUAL, name="Việc kín", guests=["A21"])
    people = office.meeting(2).people
    other = office.visitor("A20")
    send(other, NEW, 200, **USUAL | {"body": BUDGET}, hour="09:00", guests=["A12"])
    assert re.findall(r'note danger">26/03/2041: (.*?)<', other.page) == [
        "Phòng 1 không còn trống vào giờ này.",
        f"{people['A21'].name} bận vào giờ này.",
        "có người được mời ngoài cơ quan chủ trì bận vào giờ này.",
    ]
    assert "Việc kín" not in other.page
    other.follow(other.fill_in(NEW))
    assert "không còn trống" in other.page
    clerk = office.visitor(CLERK)
    send(clerk, NEW, 200, **USUAL | {"body": STANDING})
    assert "Phòng 1 đã dành cho “Việc kín”" in clerk.page


def test_wrong_forms_and_new_members(office: Secretariat) -> None:
    head = start(office)
    for wrong in (
        {"body": BUDGET},
        {"venue": ""},
        {"until": "7h"},
        {"hour": "25:00"},
        {"guests": ["nobody"]},
        {"outside": "Lê An, an@"},
        {"repeat": "weekly", "count": "99"},
        {"repeat": "last", "day": "05/03/2041"},
    ):
        send(head, NEW, 400, **USUAL | wrong)
    today = localtime(office.hub.clock.now()).date()
    send(head, NEW, **USUAL | {"day": f"{today:%d/%m/%Y}"}, hour="23:00", joint=[BUDGET])
    assert "7 người chưa trả lời" in head.browser.get("/office").text
    with office.tables() as engine, change(engine, ActingUser(CLERK, ""), 1) as tx:
        tx.insert(post, unit=2, person="A15", rank="member", title="Ủy viên", first_day=today)
    assert "Cập nhật thành phần" in head.browser.get("/office").text
    send(head, MEETING)
    assert OWN in office.visitor("A15", Door.SEAT).browser.get("/my").text


def test_an_invited_body_without_a_guest_is_named(office: Secretariat) -> None:
    start(office)
    with office.tables() as engine, engine.begin() as connection:
        connection.execute(post.delete().filter_by(person="X7"))
    clerk = office.visitor(CLERK)
    send(clerk, NEW, **USUAL | {"body": STANDING})
    assert clerk.page.count("Chưa mời ai") == 1
    assert "Chưa mời ai của Ủy ban Mặt trận" in clerk.page
    guests = "Lê An, Chủ tịch MTTQ tỉnh\nLê Ba, Phó Chủ tịch UBND"
    send(clerk, f"{MEETING}/edit", outside=guests)
    assert "Chưa mời ai" not in clerk.page


def test_a_guest_typed_again_is_invited_once(office: Secretariat) -> None:
    def save(typed: str, warning: str, **fields: list[str]) -> list[str]:
        send(head, f"{MEETING}/edit", 200, outside=typed, **fields)
        assert warning in head.page
        assert head.fill_in(f"{MEETING}/edit").status_code == 303
        people = office.meeting(2).people.values()
        return [person.title for person in people if person.id.startswith("KM-")]

    head = start(office)
    send(head, NEW, **USUAL, outside=GUEST)
    for typed in (GUEST, "ông lê an"):
        assert save(typed, "không được mời lần nữa") == ["Luật sư"]
    assert save("Lê An, Kỹ sư", "Chỉ lưu nếu đây là người khác") == ["Luật sư", "Kỹ sư"]
    send(head, f"{MEETING}/edit", guests=[], outside="Lê An, Luật sư, le.an@example.test")
    assert sum(key.startswith("KM-") for key in office.meeting(2).people) == 1


def test_outside_guests_are_not_offered_as_deputies(office: Secretariat) -> None:
    send(start(office), NEW, **USUAL, outside=GUEST)
    administrator = office.visitor(ADMIN)
    administrator.open("/office/delegation/members/new")
    assert "(A12)" in administrator.page
    assert "(KM-" not in administrator.page
