"""One form gives a session that is ready to open."""

import re
from datetime import date, timedelta
from html import unescape

import pytest
from lxml.html import fromstring
from msgspec.structs import replace

from hub.auth.audit import AuditAction, entries_about
from hub.clock import localtime
from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import Convener
from hub.meeting.people import Person, Role
from hub.meeting.sitting.session import Plan
from hub.meeting.sitting.session_changes import SetConvener
from hub.meeting.state.meeting import Session, Sitting
from office.council.deadlines.calculator import Deadlines
from office.council.roster.operations import begin_term, save_list
from office.council.roster.rules import Delegate, with_role
from office.kit.changes import change
from office.kit.tabular.review import KEEP
from office.planning.next_session.views import PATH
from office.sessions.session.importing.placement import with_opening_hour
from tests.office.planning.next_session.helpers import add_term, new_clerk, opened
from tests.office.secretariat import ONE
from tests.office.sessions.members.council import BY, SIX, council, words_of
from tests.office.sessions.session.importing.lists import Preview
from tests.support.days import day_ahead

pytestmark = pytest.mark.timeout(60)
TWO = "/office/sessions/2"


def open_steps(visitor, path):
    rows = fromstring(visitor.open(path).text).xpath("//ol[contains(@class, 'steps-list')]/li")
    return [
        row.findtext(".//b") for row in rows if row.findtext(".//small").startswith("Chưa xong")
    ]


def test_only_the_day_and_the_programme_are_typed(office):
    clerk = new_clerk(opened(office))
    day = day_ahead(30)
    shown = clerk.open(PATH).text
    typed = {"starts": day, "programme": "Khai mạc\nThông qua Nghị quyết về chợ", "signer": "A2"}
    assert clerk.follow(clerk.fill_in(PATH, **typed)) == f"{TWO}?saved"
    meeting = office.meeting(2)
    session = meeting.session
    assert (session.name, session.number, session.venue) == (
        "Kỳ họp thứ 32",
        "32",
        "Số 1, Trầm Hương",
    )
    assert [sitting.starts for sitting in meeting.sittings.values()] == [f"{day}T08:00"]
    assert [item.kind for item in meeting.items.values()] == ["opening", "vote"]
    assert {person.id for person in meeting.people.values() if person.mandate} == SIX
    assert meeting.people["lan"].roles == (Role.CLERK,)
    assert (meeting.rooms["hall"].presiding, meeting.settings.late_after_minutes) == ("A1", 7)
    assert 'value="Nguyễn Văn A2"' in clerk.open(f"{TWO}/convening/details").text
    assert "Giấy triệu tập" in open_steps(clerk, TWO)
    clerk.page = shown
    clerk.fill_in(PATH, **typed)
    assert "có thể kỳ họp này đã được lập" in clerk.refusal()


@pytest.mark.slow
def test_a_day_in_the_next_term_takes_its_roster_and_begins_at_one(office):
    clerk = new_clerk(opened(office))
    add_term(office, day_ahead(20))
    assert 'value="32"' in clerk.open(PATH).text
    clerk.follow(clerk.fill_in(PATH, starts=day_ahead(30), ends=day_ahead(31)))
    meeting = office.meeting(2)
    assert (meeting.session.name, meeting.session.term) == ("Kỳ họp thứ nhất", "II")
    assert [person.id for person in meeting.people.values() if person.mandate] == ["N1", "A5"]
    assert (meeting.rooms["hall"].presiding, len(meeting.sittings)) == ("N1", 2)
    assert "Bầu Chủ tịch UBND xã" in [item.title for item in meeting.items.values()]
    notice = words_of(clerk.browser.get(f"{TWO}/convening/file?person=A5").content)
    for words in ("Tân Phú, ngày", "Nhà văn hóa", "Hà Văn Mới", "Đại biểu Nguyễn Văn A5\n"):
        assert words in notice


@pytest.mark.slow
def test_the_clerks_stay_when_the_only_session_was_another_bodys(office):
    other = HUB_ACTOR, SetConvener(convener=Convener.OTHER)
    clerk = office.opens(council(day_ahead(2)), other).visitor("C1")
    add_term(office, day_ahead(0))
    clerk.open(PATH)
    assert clerk.follow(clerk.fill_in(PATH, starts=day_ahead(30))) == f"{TWO}?saved"
    assert Role.CLERK in office.meeting(2).people["C1"].roles


@pytest.mark.slow
def test_wrong_entries_store_nothing_and_name_and_number_follow_each_other(office):
    clerk = new_clerk(opened(office))
    for typed, message in (
        ({"number": "31"}, "đã có kỳ họp thứ 31"),
        ({"number": "0"}, "từ 1 đến 999"),
        ({"number": "40", "name": "Kỳ họp thứ 41"}, "khác số trong tên"),
        ({"hour": "25h"}, "25h"),
        ({"starts": ""}, "còn trống"),
        ({"ends": day_ahead(90)}, "không quá 31 ngày"),
        ({"secretary": "A1"}, "phải là hai người"),
        ({"secretary": "lan"}, "có trong danh sách"),
        ({"programme": "Sáng ngày 09/7/2025\n1. Khai mạc\n2. Bế mạc"}, "ghi ngày 09/07/2025"),
    ):
        clerk.open(PATH)
        assert clerk.fill_in(PATH, **{"starts": day_ahead(30)} | typed).status_code == 400
        assert message in clerk.text()
    clerk.follow(clerk.fill_in(PATH, number="40", programme=""))
    assert office.meeting(2).session.name == "Kỳ họp thứ 40"
    clerk.open(PATH)
    clerk.follow(clerk.fill_in(PATH, starts=day_ahead(40), name="Kỳ họp thứ bốn mươi lăm"))
    assert office.meeting(3).session.number == "45"


@pytest.mark.slow
def test_a_programme_that_is_pasted_later_takes_the_sessions_day_and_hour(office):
    clerk = opened(office).visitor("C1")
    preview = Preview(clerk, "Kỳ họp thứ 31;\nSTT;Nội dung\n1;Khai mạc\n2;Bế mạc\n")
    assert preview.press() == ONE
    assert [sitting.starts for sitting in office.meeting().sittings.values()] == [
        f"{day_ahead(2)}T08:00"
    ]


@pytest.mark.slow
def test_a_clerk_joins_a_session_with_one_button(office):
    clerk = new_clerk(opened(office))
    step = "Quyền của văn phòng tại bàn điều hành"
    assert step in open_steps(clerk, ONE)
    assert f"{ONE}/clerks" not in office.visitor("C1").open(f"{ONE}/people").text
    clerk.open(f"{ONE}/people")
    clerk.follow(clerk.fill_in(f"{ONE}/clerks"))
    assert step not in open_steps(clerk, ONE)
    assert office.meeting().people["lan"].name == "Đỗ Thị Lan"
    joined = entries_about(office.hub.doors, AuditAction.ROLES_CHANGED, "lan")[-1]
    assert (joined.actor, joined.detail["meeting"]) == ("lan", 1)


@pytest.mark.slow
def test_the_outgoing_chair_presides_over_a_first_session_that_has_45_days(office):
    clerk = new_clerk(opened(office))
    first, election = (date.fromisoformat(day_ahead(days)) for days in (20, -15))
    outgoing = with_role(Delegate(person="A1", name="Nguyễn Văn A1"), "chair", {})
    listed = [Delegate(person=id, name=f"Nguyễn Văn {id}") for id in ("A4", "A5")]
    with office.tables() as engine, change(engine, BY, office.hub.clock.now()) as tx:
        since = date(2021, 7, 1)
        old = [Delegate(person=id, name=f"Nguyễn Văn {id}") for id in sorted(SIX - {"A1"})]
        save_list(tx, begin_term(tx, "I", "", since), since, [outgoing, *old])
        save_list(tx, begin_term(tx, "II", "", first, election), first, listed)
        latest = Deadlines(tx.connection).due("first_session", election).day
    assert "Lập kỳ họp thứ nhất của khóa mới" in clerk.open("/office").text
    clerk.open(PATH)
    clerk.fill_in(PATH, starts=day_ahead(50), hour="25h")
    assert f"chậm nhất ngày {latest:%d/%m/%Y}" in clerk.text()
    clerk.follow(clerk.fill_in(PATH, hour="8h"))
    meeting = office.meeting(2)
    chair = meeting.people[meeting.rooms["hall"].presiding]
    assert (chair.id, chair.mandate, chair.roles) == ("A1", False, (Role.PRESIDIUM,))
    assert "Kỳ họp thứ nhất đang xếp sau hạn luật định" in clerk.open("/office").text
    clerk.open(PATH)
    clerk.follow(clerk.fill_in(PATH, starts=day_ahead(90), chair="A4"))
    assert "A1" not in office.meeting(3).people


@pytest.mark.slow
def test_an_outgoing_chair_is_named_where_no_earlier_term_is_stored(office):
    clerk = new_clerk(opened(office))
    add_term(office, day_ahead(20))
    typed = {"starts": day_ahead(30), "outgoing": "Ông Lê Văn Cũ"}
    clerk.open(PATH)
    clerk.fill_in(PATH, starts=day_ahead(30), hour="25h")
    shown = clerk.page
    for wrong, message in (({"number": "2"}, "chỉ chủ tọa kỳ họp"), ({"chair": "A5"}, "xóa tên")):
        clerk.page = shown
        assert clerk.fill_in(PATH, hour="8h", **typed, **wrong).status_code == 400
        assert message in clerk.text()
    clerk.page = shown
    clerk.follow(clerk.fill_in(PATH, hour="8h", **typed))
    meeting = office.meeting(2)
    chair = meeting.people[meeting.rooms["hall"].presiding]
    assert (chair.name, chair.mandate, chair.roles) == ("Lê Văn Cũ", False, (Role.PRESIDIUM,))
    assert "còn tên trong đoàn chủ tọa" not in clerk.open("/office").text
    assert 'name="outgoing"' not in clerk.open(PATH).text
    clerk.follow(clerk.fill_in(PATH, starts=day_ahead(60)))
    assert chair.id not in office.meeting(3).people
    clerk.open(f"{TWO}/people/N1")
    clerk.follow(clerk.fill_in(f"{TWO}/people/N1/chair"))
    meeting = office.meeting(2)
    assert (meeting.rooms["hall"].presiding, meeting.people[chair.id].roles) == ("N1", ())


@pytest.mark.slow
def test_the_clerk_is_told_of_a_former_chair_in_a_stored_presidium(office):
    stored = council(day_ahead(2))
    former = Person(id="CT1", name="Lê Văn Cũ", roles=(Role.PRESIDIUM,))
    clerk = office.opens(replace(stored, people=(*stored.people, former))).visitor("C1")
    assert f'href="{ONE}/people/CT1"' in clerk.open("/office").text
    assert office.visitor("CT1").open("/desk").status_code == 403


def test_a_secretary_who_names_another_is_told_that_the_session_is_saved(office):
    plan = council(day_ahead(2))
    people = [
        replace(person, roles=(*person.roles, Role.SECRETARY)) if person.id == "A3" else person
        for person in plan.people
    ]
    secretary = office.opens(replace(plan, people=tuple(people))).visitor("A3")
    secretary.open(PATH)
    made = secretary.fill_in(PATH, starts=day_ahead(30), signer="A2", secretary="A4")
    assert made.status_code == 200
    assert "The session is saved" in made.text
    assert Role.SECRETARY not in office.meeting(2).people["A3"].roles


@pytest.mark.parametrize(("days", "warned"), [(-400, True), (20, False)])
def test_a_council_that_starts_in_mid_term_is_told_to_check_the_number(backoffice, days, warned):
    first_day = localtime(backoffice.now).date() + timedelta(days=days)
    chair = with_role(Delegate(person="N1", name="Hà Văn Mới"), "chair", {})
    with change(backoffice.office, BY, backoffice.now) as tx:
        save_list(tx, begin_term(tx, "II", "", first_day), first_day, [chair])
    assert backoffice.clerk.open(PATH).status_code == 200
    assert ("máy chưa lưu kỳ họp nào" in backoffice.clerk.text()) == warned
    assert ("Bầu Chủ tịch HĐND" in backoffice.clerk.page) != warned


def test_a_doubtful_line_is_asked_about_before_the_session_is_created(office):
    clerk = new_clerk(opened(office))
    clerk.open(PATH)
    pasted = "1. Khai mạc\nBí thư nói chuyện\n2. Bế mạc"
    asked = clerk.fill_in(PATH, starts=day_ahead(40), programme=pasted)
    assert "“Bí thư nói chuyện” có phải là một nội dung" in asked.text
    assert "có phải là một nội dung" in clerk.fill_in(PATH).text  # a second press answers nothing
    (question,) = set(re.findall(r'name="(answer:[^"]+)"', clerk.page))
    assert clerk.fill_in(PATH, **{unescape(question): KEEP}).headers["location"].startswith(TWO)


@pytest.mark.parametrize(
    ("title", "hour", "starts"),
    [("Sáng", "T07:30", "T07:30"), ("Sáng", "T16:35", ""), ("Chiều", "T07:30", "")],
)
def test_the_opening_hour_fits_its_half_of_the_day(title, hour, starts):
    day = "2027-03-15"
    sitting = Sitting(id="1", title=title, starts=day, ends=day)
    plan = Plan(session=Session(), sittings=(sitting,), items=(), people=())
    assert with_opening_hour(plan, day + hour).sittings[0].starts == day + starts
