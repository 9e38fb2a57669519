"""The units of the made-up province, with its delegates, its staff and two outside officials."""

from collections.abc import Iterator
from datetime import timedelta

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.meeting.state.meeting import Meeting
from hub.web.users import Site
from nghitruong.demo.office.roster import add_demo_roster
from nghitruong.demo.texts import IN_OFFICE
from office.council.units.appointments import NewDeputy, NewPost, appoint
from office.council.units.register import UNITS
from office.kit.changes import change
from office.kit.rights import Actor

ADMINISTRATOR = ActingUser("QT01", "")
DEPARTMENT = "Sở Y tế"
OFFICIAL = accounts.NewAccount(person="syt.lam", name="Đặng Thị Thùy Lâm")
ASSISTANT = accounts.NewAccount(person="syt.khoi", name="Hồ Nguyên Khôi")
COMMITTEES = ("Ban Pháp chế", "Ban Kinh tế - Ngân sách", "Ban Văn hóa - Xã hội", "Ban Dân tộc")


def add_demo_units(site: Site) -> None:
    now = site.now()
    today, posts = localtime(now).date(), {}
    days = {"first_day": today - IN_OFFICE, "last_day": None}
    accounts.enrol(site.auth, (OFFICIAL, ASSISTANT), ADMINISTRATOR, now)
    with change(site.office, ADMINISTRATOR, now) as tx:
        for kind, name, titles in _units(site.at_hand()):
            unit = UNITS.add(tx, Actor(ADMINISTRATOR.actor), {"kind": kind, "name": name, **days})
            for place, (person, title) in enumerate(titles.items()):
                rank = "member" if place else "head"
                posts[person] = appoint(tx, NewPost(unit, person, title, rank, today - IN_OFFICE))
        for holder, person in (("VP02", "VP01"), (OFFICIAL.person, ASSISTANT.person)):
            appoint(tx, NewDeputy(posts[holder], person, today, today + timedelta(days=6)))
        add_demo_roster(tx, site.at_hand(), today - IN_OFFICE)


def _units(meeting: Meeting) -> Iterator[tuple[str, str, dict[str, str]]]:
    """Yield kind, name and each person's title, the head first."""
    people = meeting.people.values()
    yield "office", "Phòng Công tác HĐND", {"VP02": "Chuyên viên chính", "VP01": "Chuyên viên"}
    ordinary = [person.id for person in people if person.mandate and "HĐND" not in person.title]
    for place, name in enumerate(COMMITTEES):
        members = dict.fromkeys(ordinary[-20:-4][place :: len(COMMITTEES)], "Ủy viên")
        heads = (person.id for person in people if person.title.startswith(f"Trưởng {name}"))
        yield "committee", name, dict.fromkeys(heads, "Trưởng ban") | members
    for group in meeting.groups.values():
        head, *others = (person.id for person in people if person.group == group.id)
        yield "group", group.name, {head: "Tổ trưởng"} | dict.fromkeys(others, "Đại biểu")
    yield (
        "department",
        DEPARTMENT,
        {OFFICIAL.person: "Phó Giám đốc", ASSISTANT.person: "Chuyên viên"},
    )
    yield from (("department", name, {}) for name in ("Sở Tài chính", "Sở Xây dựng"))
    yield from (("commune", name, {}) for name in ("UBND phường Phú Trầm", "UBND xã Ưu Lộc"))
