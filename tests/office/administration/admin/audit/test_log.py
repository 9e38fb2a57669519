"""The audit log's entries, filters and export."""

from datetime import date

import pytest
from lxml import html

from db.engine import write
from hub.auth import accounts, sessions
from hub.auth.audit import AuditAction, entries, record_audit
from hub.auth.service import DAY, Door
from hub.catalogue import catalogue, text
from hub.meeting.base import SECOND
from hub.meeting.people import Role
from hub.meeting.sitting.rooms import HandOverPresiding
from hub.web.denials import audit_denial
from hub.web.users import User
from office.administration.admin.audit import queries, report
from office.administration.admin.audit.report import ALL_CHANGES
from office.administration.admin.audit.tracked import RULES, TRACKED
from office.kit.changes import change
from office.kit.database.migrate import load_metadata
from office.kit.rights.tables import post
from office.text.privacy.reissues import IdentityCheck, record_reissue
from tests.hub.auth.hall import ADMIN, CLERK, HA, THE_HUB
from tests.office.administration.admin.audit.reading import LOG, exported, shown
from tests.office.casework.letters.counter import PATH, permit
from tests.office.secretariat import ONE

ADMINISTRATOR, OFFICE_CLERK = (text("vi", f"doors.role_{it}") for it in ("administrator", "clerk"))


@pytest.fixture
def admin(backoffice):
    return backoffice.signed_in(ADMIN, Door.DESK)


def test_tracked_columns_exist_and_have_words():
    tables = load_metadata().tables
    for name, table in TRACKED.items():
        assert {*table.columns, table.subject, table.only_if} - {""} <= set(
            tables[name].c.keys()
        ), name
        assert set(table.context) <= set(table.columns), name
        keys = {
            f"audit.table_{name}",
            *(f"audit.field_{it}" for it in table.columns if it != RULES),
        }
        assert keys <= catalogue("vi").keys()


def test_a_new_table_of_switches_links_or_permits_is_tracked():
    endings = ("_switch", "_setting", "_permit", "_reminder_days", "_rules")
    tables = load_metadata().tables
    names = {name for name in tables if name.endswith(endings) or "revoked_at" in tables[name].c}
    assert names - TRACKED.keys() == {"stored_setting"}  # which its form audits


def test_roles_are_logged_with_before_and_after(backoffice, admin):
    new = accounts.NewAccount(person="lan", name="Lan", standing=(Role.ADMINISTRATOR, Role.CLERK))
    accounts.add(backoffice.doors, new, THE_HUB, backoffice.now)
    for _ in range(2):
        accounts.set_standing(
            backoffice.doors, "lan", frozenset({Role.CLERK}), THE_HUB, backoffice.now
        )
    both = f"{ADMINISTRATOR}, {OFFICE_CLERK}"
    assert shown(admin, person="lan", action="roles_changed") == [
        ["Đổi vai trò", "Lan (lan)", f"vai trò: {both} → {OFFICE_CLERK}"],
        ["Đổi vai trò", "Lan (lan)", f"vai trò: – → {both}"],
    ]


@pytest.mark.both_databases
def test_a_deleted_post_a_revoked_permit_a_key_and_a_code_stay_in_the_log(backoffice, admin):
    backoffice.committee(HA)
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        tx.update(post, 1, rank="head", last_day=date(2031, 5, 2))
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        tx.delete(post, 1)
        record_reissue(tx, "submission:3", IdentityCheck.ID_CARD)
    granting = permit(backoffice)
    granting.fill_in(f"{PATH}/permits?revoke", revoke="yes")
    admin.open("/office/centre/keys")
    admin.fill_in("/office/centre/keys", name="Nền tảng", purpose="data")

    removed, changed, added = shown(admin, action="post")
    member, head = (text("vi", f"units.rank_{rank}") for rank in ("member", "head"))
    assert (removed[0], added[0]) == ("Chức vụ: xóa", "Chức vụ: thêm")
    assert f"vị trí: {head} → –" in removed[2]
    assert changed[2] == f"vị trí: {member} → {head} · đến ngày: – → 02/05/2031 · đơn vị: Ban"
    assert [
        row[0].rpartition(": ")[2] for row in shown(admin, person=CLERK, action="letter_permit")
    ] == ["xóa", "thêm"]
    assert [row[:2] for row in shown(admin, object="nen TANG")] == [["Khóa API: thêm", "Nền tảng"]]
    assert shown(admin, action="code_reissue")[0][1] == "submission:3"
    changes = {row[0] for row in shown(admin, action=ALL_CHANGES)}
    assert "Chức vụ: xóa" in changes
    assert "Đăng nhập" not in changes


def test_a_setting_is_found_by_its_name(admin):
    path = "/office/admin/settings/sign_in"
    admin.open(path)
    admin.fill_in(path, offline_hours="48")
    name = text("vi", "admin.name_offline_hours")
    changed = [[f"{name} (offline_hours)", "giá trị: 72 → 48"]]
    assert [row[1:] for row in shown(admin, object=name)] == changed


@pytest.mark.slow
def test_the_rules_and_roles_of_a_session_and_the_councils_rules_are_logged(office):
    clerk = office.opens().visitor("C1")
    usual = office.meeting().settings.first_speech
    for page, seconds in ((f"{ONE}/settings", 301), ("/office/bodies/council", 302)):
        clerk.open(page)
        clerk.fill_in(
            f"{page.removesuffix('/settings')}/settings/change", first_speech=str(seconds)
        )
    clerk.open(f"{ONE}/people")
    clerk.fill_in(f"{ONE}/people", id="K9", name="Đặng Thị Ánh", role=["invitee"])
    new = accounts.NewAccount(person="qt", name="Quản Trị", standing=(Role.ADMINISTRATOR,))
    accounts.add(office.hub.doors, new, THE_HUB, office.hub.clock.now())
    admin = office.visitor("qt")
    assert [row[5] for row in exported(admin, action="settings_changed")] == [
        f"value: {usual} → 301"
    ]
    assert exported(admin, action="rule_set")[0][5].endswith(f": {usual} → 302")
    [row] = exported(admin, person="K9", action="roles_changed")
    assert row[5:7] == [f"roles: – → {text('en', 'doors.role_invitee')}", "meeting: 1"]


@pytest.mark.both_databases
def test_days_are_whole_days_in_vietnam(backoffice, admin):
    midnight = 1_796_058_000 * SECOND  # 1 December 2026
    for at in (midnight - 1, midnight, midnight + DAY - 1, midnight + DAY):
        accounts.set_closed(backoffice.doors, HA, False, THE_HUB, at)
        with change(backoffice.office, THE_HUB, at) as tx:
            record_reissue(tx, "letter:1", IdentityCheck.MAIL)
    rows = exported(admin, **{"from": "1/12/2026", "to": "2026-12-01"})
    assert [row[1] for row in rows] == ["23:59:59 01/12/2026"] * 2 + ["00:00:00 01/12/2026"] * 2
    assert shown(admin, **{"from": "31/2/2026"}) == []
    assert "31/2/2026" in admin.refusal()
    assert shown(admin, **{"from": "0001-01-01", "to": "9999-12-31"})


@pytest.mark.both_databases
def test_pages_and_export_hold_each_entry_once(backoffice, admin, monkeypatch):
    monkeypatch.setattr(report, "PAGE_SIZE", 4)
    monkeypatch.setattr(queries, "BATCH_SIZE", 3)
    for number in range(7):
        now = backoffice.now + number // 3  # many at the same instant, in both databases
        with write(backoffice.doors.engine) as connection:
            record_audit(connection, AuditAction.SIGNED_IN, THE_HUB, f"=x{number}", now)
        with change(backoffice.office, THE_HUB, now) as tx:
            for half in "ab":
                record_reissue(tx, f"=x{number}{half}", IdentityCheck.MAIL)
    subjects, path = [], [f"{LOG}?object=%3Dx"]
    while path:
        page = html.fromstring(admin.open(path[0]).text)
        subjects += [cell.text_content() for cell in page.xpath("//main//tbody/tr/td[4]")]
        path = page.xpath("//main//a[contains(@href, 'before=')]/@href")
    assert sorted(subjects) == [
        f"=x{number}{half}" for number in range(7) for half in ("", "a", "b")
    ]
    assert [row[4] for row in exported(admin, object="=x")] == [f"'{it}" for it in subjects]
    assert len(shown(admin, action="exported")) == 1


@pytest.mark.slow
async def test_roles_that_change_at_the_desk_are_logged_once_with_the_address(office):
    hub = office.opens().hub
    async with hub.screen("A1", "desk") as desk:
        await desk.ask(HandOverPresiding(to="A2"))
    changes = [
        (it.actor, it.address, it.subject, it.detail["before"], it.detail["after"])
        for it in reversed(entries(hub.doors, 1000))
        if it.act == AuditAction.ROLES_CHANGED and "meeting" in it.detail
    ]
    member, chair = "delegate presidium", "delegate presiding presidium"
    assert changes[-2:] == [
        ("A1", "127.0.0.1", "A1", chair, member),
        ("A1", "127.0.0.1", "A2", member, chair),
    ]
    planned = {subject: after for actor, _, subject, _, after in changes if actor == "hub"}
    assert (planned["A1"], planned["C1"], "A50" in planned) == (chair, "clerk", False)


def test_a_refusal_by_a_handler_is_logged_and_a_key_in_its_path_is_not(backoffice, admin):
    chair = backoffice.signed_in(HA, Door.DESK)
    chair.open("/desk/enrol?session=7")
    site = backoffice.app.state.site
    session = sessions.of_person(backoffice.doors, HA, backoffice.now)[0]
    browser = {"device": "", "address": "", "agent": "", "language": "vi", "theme": ""}
    audit_denial(site, User(path="/calendar/zq/tasks.ics", session=session, **browser))
    assert [row[1] for row in shown(admin, action="not_allowed")] == [
        "/calendar/{key}/tasks.ics",
        "/desk/enrol",
    ]
