"""A body is merged into another, and nothing is lost."""

import pytest

from hub.auth.service import Door
from office.guests.tables import guests
from office.kit.derived_columns import empty_text_values
from office.kit.rights.bodies import Body
from office.kit.rights.tables import post, unit
from office.kit.tables.cells import format_value
from office.petitions import store
from office.petitions.tables import answers, meetings, petitions
from office.supervision.tables import bodies, supervisions
from office.tasks import extensions as task_extensions
from office.tasks import reports as task_reports
from office.tasks.doing.tables import links
from office.tasks.escalation import explanations as escalation_explanations
from office.tasks.escalation import operations
from office.tasks.escalation.rules import Rung
from office.tasks.escalation.tables import explanations, steps
from office.tasks.giving.tables import drafts
from office.tasks.reminders.absence import absence_warning
from office.tasks.tables import extensions, helpers, reports, tasks
from office.units.tables import contacts
from tests.hub.auth.hall import ADMIN, SON
from tests.office.tasks.workshop import DAY, ROADS_OFFICIAL, Workshop

OLD, HEIR = "Sở Y tế", "Sở Xây dựng"


def everything(shop: Workshop) -> list[list[tuple]]:
    kept = tasks, helpers, reports, extensions, petitions, answers, contacts, unit, post
    kept += steps, explanations, drafts, supervisions, bodies, guests, meetings
    return [shop.house.rows(table, *table.c.keys()) for table in kept]


def owe(shop: Workshop) -> int:
    """Give the health department work of every kind; return a report that awaits its verdict."""
    health, roads = shop.health, shop.roads
    busy = shop.give(person=SON, helping=(roads,))
    shop.judge(shop.report(busy, "partly_done"))
    shop.judge(shop.report(shop.give()))
    waiting = shop.report(shop.give())
    shop.give(lead=roads, helping=(health,))
    shop.give(lead=shop.found("Sở Nội vụ", "snv"), helping=(health,))
    with shop.change() as tx:
        task_reports.draft(tx, busy, health, text="Đang viết")
        task_extensions.ask(tx, busy, shop.today + 60 * DAY, "Mưa")
        tx.insert(contacts, name=OLD, address="syt@example.test")
        said = {"text": "Thiếu thuốc", "received": shop.today, "source": "counter"}
        for state, result in (("sent", ""), ("evaluated", "planned"), ("evaluated", "resolved")):
            store.add(tx, **said, **health._asdict(), state=state, result=result)
        tx.insert(
            answers,
            **empty_text_values(answers) | health._asdict() | {"petition": 1, "state": "draft"},
        )
    return waiting


def merge(shop: Workshop, admin, **fields: str):
    admin.open(path := f"/office/units/{shop.health.unit}/merge")
    return admin.fill_in(path, **{"heir": str(shop.roads.unit)} | fields)


def test_a_merger_is_not_dated_before_the_units_last_post(shop: Workshop) -> None:
    admin, began = shop.house.signed_in(ADMIN, Door.DESK), shop.today - 30 * DAY
    with shop.change() as tx:
        held = {"person": SON, "rank": "member", "title": "", "first_day": began}
        tx.insert(post, unit=shop.health.unit, **held)
    assert merge(shop, admin, day=f"{began - DAY:%d/%m/%Y}").status_code == 400
    assert f"phải từ {began:%d/%m/%Y} trở đi" in admin.page
    assert merge(shop, admin, day=f"{began:%d/%m/%Y}").status_code == 303


@pytest.mark.slow
def test_what_is_owed_goes_to_the_heir_and_undo_brings_all_back(shop: Workshop) -> None:
    owe(shop)
    rows = shop.house.rows
    before, admin = everything(shop), shop.house.signed_in(ADMIN, Door.DESK)
    path = admin.follow(merge(shop, admin))
    assert [it[0] for it in rows(tasks, "body")] == [HEIR, OLD, HEIR, HEIR, "Sở Nội vụ"]
    assert shop.read(1, "unit", "person", "due") == (shop.roads.unit, "", shop.today + 30 * DAY)
    assert rows(helpers, "task", "body") == [(5, HEIR)]
    assert [it[0] for it in rows(reports, "body")] == [OLD, OLD, HEIR, HEIR]
    assert rows(extensions, "state", "body") == [("asked", HEIR)]
    assert rows(petitions, "body") == [(HEIR,), (HEIR,), (OLD,)]
    assert rows(answers, "body", "unit") == [tuple(shop.roads)]
    assert (HEIR, "syt@example.test") in rows(contacts, "name", "address")
    assert rows(unit, "last_day")[0] == (shop.today - DAY,)
    assert "merged" in shop.notices(ROADS_OFFICIAL)
    with shop.house.office.connect() as connection:
        assert f"sáp nhập vào {HEIR}" in absence_warning(
            connection, "vi", shop.health.unit, "", shop.today
        )

    admin.follow(admin.fill_in(f"{path}?undo"))
    assert everything(shop) == before


@pytest.mark.slow
def test_people_can_follow_and_a_waiting_report_still_ends_its_task(shop: Workshop) -> None:
    waiting, rows, admin = owe(shop), shop.house.rows, shop.house.signed_in(ADMIN, Door.DESK)
    path = admin.follow(merge(shop, admin, people="follow"))
    assert rows(post, "person", "unit")[-1] == (SON, shop.roads.unit)
    assert shop.read(1, "person") == (SON,)
    shop.judge(waiting)
    assert shop.read(3, "status") == ("done",)
    assert admin.fill_in(f"{path}?undo").status_code == 400  # somebody has worked on since
    assert f"{OLD} đã sáp nhập vào" in admin.open(f"/office/units/{shop.roads.unit}").text


def be_urged_and_supervised(shop: Workshop, heir: Body) -> None:
    task, health = shop.give(days=-40, given_on=shop.today - 99 * DAY), shop.health
    with shop.change() as tx:
        tx.insert(contacts, name=OLD, address="syt@example.test")
        operations.enter(
            tx, operations.load_escalation_in(tx, task), Rung.URGE, shop.today, "7/HĐND"
        )
        escalation_explanations.ask(
            tx, operations.load_escalation_in(tx, task), "Vì sao?", "task_explanation", shop.today
        )
        held = {"key": "1", "state": "open", "lead": OLD, "helping": f"{heir.body}; Công an"}
        tx.insert(drafts, **empty_text_values(drafts) | held)
        tx.insert(guests, **empty_text_values(guests), unit=health.unit)
        for day in (shop.today - DAY, shop.today):
            tx.insert(
                meetings, **empty_text_values(meetings), unit=health.unit, day=day, online=False
            )
        row = empty_text_values(supervisions) | {"first_day": shop.today, "last_day": shop.today}
        row |= {"kind": "committee", "overseer": OLD}
        for closed, named in ((None, [health]), (None, [health, heir]), (shop.today, [health])):
            made = tx.insert(supervisions, **row, unit=health.unit, closed_on=closed)
            for one in named:
                tx.insert(bodies, supervision=made, **one._asdict())


@pytest.mark.slow
def test_the_ladder_and_supervisions_go_to_an_heir_without_accounts(shop: Workshop) -> None:
    with shop.change() as tx:
        named = empty_text_values(unit) | {"name": "Sở Mới", "kind": "department"}
        heir = Body("Sở Mới", tx.insert(unit, **named))
    be_urged_and_supervised(shop, heir)
    rows, admin, old = shop.house.rows, shop.house.signed_in(ADMIN, Door.DESK), shop.health.unit
    before = everything(shop)
    path = admin.follow(merge(shop, admin, heir=str(heir.unit)))
    assert rows(steps, "body") == rows(explanations, "body") == [(heir.body,)]
    assert rows(links, "body", "address")[-1] == (heir.body, "syt@example.test")
    assert rows(drafts, "lead", "helping") == [(heir.body, "Công an")]
    assert rows(bodies, "supervision", "unit") == [(1, heir.unit), (2, heir.unit), (3, old)]
    assert rows(supervisions, "unit") == [(heir.unit,), (heir.unit,), (old,)]
    assert rows(meetings, "unit") + rows(guests, "unit") == [(old,), (heir.unit,), (heir.unit,)]
    admin.follow(admin.fill_in(f"{path}?undo"))
    assert everything(shop) == before


def test_only_a_like_unit_inherits_and_only_on_a_day_that_has_come(shop: Workshop) -> None:
    committee = shop.found("Ban Pháp chế", "ban", "committee")
    with shop.change() as tx:
        tx.update(unit, shop.health.unit, first_day=shop.today - 9 * DAY)
    before, admin = everything(shop), shop.house.signed_in(ADMIN, Door.DESK)
    for fields, why in (
        ({"heir": str(committee.unit)}, "trong danh sách"),
        ({"heir": str(shop.health.unit)}, "trong danh sách"),
        ({"day": format_value(shop.today + DAY)}, "chưa đến"),
        ({"day": format_value(shop.today - 9 * DAY)}, "bắt đầu hoạt động"),
    ):
        assert why in merge(shop, admin, **fields).text
    assert everything(shop) == before
