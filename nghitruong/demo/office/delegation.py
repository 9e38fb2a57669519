"""The province's National Assembly delegation, with one piece of each kind of work."""

from datetime import date, timedelta
from typing import Any

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.settings import Settings
from hub.web.users import Site
from office.administration.delegation.bills.register import BILLS
from office.administration.delegation.bills.tables import comments
from office.administration.delegation.forms import TITLES
from office.casework.letters import store as letters
from office.casework.letters.identity import Writer
from office.casework.petitions import store as petitions
from office.casework.petitions.meetings import store as meetings
from office.kit.changes import Change, change
from office.kit.council.workspace import (
    DELEGATION_WORK,
    call_in_workspace,
)
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.rights import Actor
from office.kit.rights.tables import post, unit
from office.kit.workspaces import (
    delegation_unit,
)
from office.oversight.supervision.tables import supervisions

CLERK = ActingUser("VP01", "")
NAME = "Đoàn ĐBQH"
DEPUTIES = {"QH01": "Tôn Thất Bảo Lân", "QH02": "Kăn Thị Hồng Nhạn"}
PETITIONS = {
    "Bộ Y tế": "Đề nghị mở rộng danh mục thuốc bảo hiểm y tế cấp tại trạm y tế.",
    "Bộ Xây dựng": "Đề nghị sớm mở rộng đoạn cao tốc qua tỉnh lên bốn làn xe.",
}
COMMENTS = (
    (DEPUTIES["QH02"], 12, "Cần quy định rõ thời hạn bố trí tái định cư."),
    ("Hội Luật gia", 12, "Cần quy định rõ thời hạn bố trí tái định cư."),
    ("Sở Tư pháp", None, "Nhất trí với sự cần thiết sửa đổi luật."),
)


def add_demo_delegation(site: Site) -> None:
    today = localtime(site.now()).date()
    new = [accounts.NewAccount(person=person, name=name) for person, name in DEPUTIES.items()]
    accounts.enrol(site.auth, new, CLERK, site.now())
    delegates = [person.id for person in site.council_session().people.values() if person.mandate]
    positions = dict(zip((*DEPUTIES, *delegates[-1:]), ("head", "deputy", "member"), strict=False))
    with change(site.office, CLERK, site.now()) as tx:
        row = {"kind": "delegation", "name": NAME, "first_day": today - timedelta(days=240)}
        key = delegation_unit(tx.connection) or tx.insert(unit, **row, **derived_values(unit, row))
        for person, position in positions.items():
            rank = "member" if position == "member" else "head"
            tx.insert(
                post,
                unit=key,
                person=person,
                rank=rank,
                title=TITLES[position],
                first_day=row["first_day"],
            )
        call_in_workspace(DELEGATION_WORK, add_work, tx, site.auth.settings, today)


def add_work(tx: Change, settings: Settings, today: date) -> None:
    key = delegation_unit(tx.connection)
    due = today + timedelta(days=30)
    where: dict[str, Any] = {"round": "Sau kỳ họp Quốc hội", "place": "xã Ưu Lộc"}
    meeting = meetings.add(tx, unit=key, day=today, hour="08:00", state="held", **where)
    for body, text in PETITIONS.items():
        petitions.add(
            tx,
            text=text,
            received=today,
            source="meeting",
            meeting=meeting,
            state="classified",
            level="central",
            body=body,
            **where,
        )
    letter = letters.NewLetter(
        writer=Writer(name="Phan Văn Thuyết"),
        kind="complaint",
        summary="Khiếu nại về chế độ thanh niên xung phong.",
        received=today,
    )
    letters.receive(tx, settings, letter)
    subject = {
        "title": "Việc thực hiện pháp luật về nhà ở xã hội",
        "kind": "delegation",
        "overseer": NAME,
        "owner": tx.by.actor,
    }
    tx.insert(
        supervisions,
        **empty_text_values(supervisions) | subject,
        unit=key,
        first_day=due,
        last_day=due + timedelta(days=45),
    )
    draft = {
        "title": "Luật Đất đai (sửa đổi)",
        "addressee": "Ủy ban Thường vụ Quốc hội",
        "basis": "",
        "summary": "",
        "due": due,
    }
    bill = BILLS.add(tx, Actor(tx.by.actor), draft)
    for author, article, text in COMMENTS:
        tx.insert(comments, bill=bill, owner=tx.by.actor, author=author, article=article, text=text)
