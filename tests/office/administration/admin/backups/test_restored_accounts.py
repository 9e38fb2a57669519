"""A restore gives nobody back a way in, and the office waits for an administrator."""

import json
import shutil
from contextlib import closing
from urllib.parse import unquote

import pytest
from sqlalchemy import func, select

from db.audit import audit
from db.engine import LIVE_FILE, read_only_engine, write
from hub.auth import accounts, desks, devices, identities, links, recovery, sessions
from hub.auth.accounts import NewAccount
from hub.auth.audit import entries
from hub.auth.key_history import register_key
from hub.auth.links import Purpose
from hub.auth.restores import REVIEW_PATH, end_staff_sign_ins, is_waiting, load_review
from hub.auth.service import Door
from hub.auth.withdrawal import withdraw_credentials
from hub.meeting.people import Role
from hub.record import disks
from hub.settings import Settings
from nghitruong.cli.recovery import install_confirmed
from nghitruong.province.moving import STAGED
from office.administration.admin.backups import restoring
from office.kit.database.engine import open_office
from office.routes import NEVER_WAITING, page_table
from tests.hub.auth.hall import ADMIN, CLERK, HA, PASSWORD, SON, THE_HUB, at, refused
from tests.hub.meeting import sentences
from tests.nghitruong.cli.typed import asked, done, stopped
from tests.office.administration.admin.backups.restored import office_url, restores
from tests.office.backoffice import BackOffice
from tests.office.secretariat import ONE
from tests.support.migrated import lay_out

__all__ = ["office_url", "restores"]
WAITING = "Văn phòng đang chờ quản trị viên"


def returning(visitor, house):
    """Open the restored office in a browser that was signed in before."""
    again = house.guest()
    again.browser.cookies.update(dict(visitor.browser.cookies))
    return again


def add_staff(house, login, name, *duties):
    new = NewAccount(person=login, name=name, standing=duties)
    accounts.add(house.doors, new, THE_HUB, house.later(1))


def close(house, person, closed=True):
    accounts.set_closed(house.doors, person, closed, THE_HUB, house.later(1))


def new_card(house, person):
    return accounts.new_card(house.doors, person, THE_HUB, house.later(1))


def holder(house, card):
    with house.engine.connect() as connection:
        row = accounts.row_by_identifier(connection, card)
    return row and row["person"]


def test_staff_sign_in_again_and_wait_until_the_accounts_are_confirmed(backoffice, restores):
    old = backoffice
    clerk, tablet = old.clerk, old.signed_in(SON, Door.SEAT)
    add_staff(old, "vanthu", "Đỗ <b>Thị Lan", Role.CLERK)
    unused = links.issue(old.doors, CLERK, Purpose.SET_UP, THE_HUB, old.now)
    with old.doors.engine.connect() as connection:
        last_entry = connection.scalar(select(func.max(audit.c.at)))
    assert "repeated" not in restores.restore(restores.back_up(old))
    assert load_review(read_only_engine(restores.data)).backup_at == last_entry

    new = restores.serve(old)
    assert returning(clerk, new).open("/office/roster").headers["location"] == "/sign-in/staff"
    assert refused(lambda: links.look_up(new.doors, unused, new.now)) == "doors.link_ended"
    assert returning(tablet, new).open("/account").status_code == 200
    leaver = new.signed_in("vanthu", Door.DESK)
    for path in ("/office", "/office/roster", f"/office/people/{HA}"):
        assert (leaver.open(path).status_code, WAITING in leaver.text()) == (503, True)
    assert 'href="/sign-in' not in leaver.page
    assert 'action="/sign-out?door=desk"' in leaver.page
    assert leaver.open(REVIEW_PATH).status_code == 403
    assert new.clerk.open("/office/devices").status_code == 200

    admin = new.signed_in(ADMIN, Door.DESK)
    assert admin.follow(admin.open("/office/roster")) == REVIEW_PATH
    assert "Đỗ &lt;b&gt;Thị Lan (vanthu)" in admin.page
    assert "Không có dữ liệu mới hơn" in admin.text()
    assert admin.fill_in(REVIEW_PATH, close=[ADMIN, "vanthu"]).status_code == 400
    assert is_waiting(read_only_engine(restores.data))
    admin.open(REVIEW_PATH)
    assert admin.follow(admin.fill_in(REVIEW_PATH, close=["vanthu"])) == "/office"
    assert leaver.open("/office/roster").headers["location"] == "/sign-in/staff"
    assert new.clerk.open("/office/roster").status_code == 200
    assert not is_waiting(read_only_engine(restores.data))  # as after a restart


def test_only_office_pages_wait_and_each_exception_is_a_page():
    table = page_table()
    waiting = {path for path, rule in table.rules.items() if table.waits_after_restore(rule)}
    assert {"/office/sessions/{session}/cards", "/office/tasks/changes", "/my"} <= waiting
    assert waiting.isdisjoint(("/desk", "/tablet", "/display", "/shelf", "/sign-in/staff"))
    assert [
        it for it in NEVER_WAITING if not any(path.startswith(it) for path in table.rules)
    ] == []


@pytest.mark.slow
@pytest.mark.parametrize("newer", ["replaced", "named", "backup"])
def test_what_was_taken_from_an_account_stays_taken(backoffice, restores, newer):
    old = backoffice
    add_staff(old, "kythuat", "Vũ Văn Kỹ", Role.TECHNICIAN, Role.CLERK)
    old.staff("kythuat")
    identities.link(old.doors, "kythuat", identities.Identity("idp", "7"), THE_HUB, old.now)
    lost_card, lost_pin, sons_card = new_card(old, HA), old.pin_of(HA), new_card(old, SON)
    stolen = old.enter(HA, lost_pin, "stolen")
    devices.record_seen(old.doors, at("laptop"), old.now)
    desks.set_desk(old.doors, "laptop", THE_HUB, old.now, desk=True)
    devices.bind(old.doors, "stolen", HA, THE_HUB, old.now)
    backup = restores.back_up(old)

    card, pin = new_card(old, HA), old.pin_of(HA)
    sessions.revoke_person(old.doors, HA, THE_HUB, old.now)
    devices.bind(old.doors, "stolen", None, THE_HUB, old.now)
    desks.set_desk(old.doors, "laptop", THE_HUB, old.now, desk=False)
    withdraw_credentials(old.doors, SON, THE_HUB, old.now)
    close(old, CLERK)
    duties = frozenset({Role.TECHNICIAN, Role.ADMINISTRATOR})
    accounts.set_standing(old.doors, "kythuat", duties, THE_HUB, old.now)
    old.staff("kythuat")
    if newer == "replaced":
        told = restores.in_place_of(old, backup)
    elif newer == "named":
        told = restores.restore(backup, "--newer", old.doors.settings.data_dir)
    else:
        restores.back_up(old)
        told = restores.restore(backup)

    assert ("Account closed: thuky" in told["repeated"], "not_repeated" in told) == (True, False)
    new = restores.serve(old)
    assert [holder(new, it) for it in (lost_card, card, sons_card)] == [None, HA, None]
    assert new.knock(HA, lost_pin, "other") == "doors.wrong_pin"
    assert new.enter(HA, pin, "other").session.person == HA
    assert sessions.find(new.doors, stolen.token, new.now) is None
    assert (desks.list_desks(new.doors), devices.tablets_of(new.doors, HA)) == ([], [])
    assert accounts.find(new.doors, CLERK).closed
    assert accounts.find(new.doors, "kythuat").standing == {Role.TECHNICIAN}
    assert identities.find(new.doors, "kythuat") is None
    with old.engine.connect() as before, new.engine.connect() as after:
        passwords = {accounts.get_row(it, "kythuat")["password"] for it in (before, after)}
    assert len(passwords) == 1
    admin = new.signed_in(ADMIN, Door.DESK)
    admin.open(REVIEW_PATH)
    assert "Khóa tài khoản: Lê Thị Thu (thuky)" in admin.text()
    admin.follow(admin.fill_in(REVIEW_PATH))
    admin.open("/office/audit?action=repeated")
    assert "Thay hoặc hủy thẻ" in admin.text()
    assert "thực hiện lần đầu lúc" in admin.text()


@pytest.mark.slow
def test_a_user_name_that_was_given_again_is_listed_and_a_later_card_stays(backoffice, restores):
    old = backoffice
    first_card = new_card(old, HA)
    restores.back_up(old)
    early = shutil.copytree(restores.disk, restores.disk.with_name("another disk"))
    add_staff(old, "vanthu", "Đỗ Thị Lan", Role.CLERK)
    card = new_card(old, HA)
    late = restores.back_up(old)
    restores.restore(str(early))
    with closing(BackOffice(restores.data, open_office(restores.data))) as between:
        between.now = old.later(60)
        assert holder(between, first_card) == HA
        add_staff(between, "vanthu", "Ngô Văn Hải", Role.CLERK)
        close(between, "vanthu")
        close(between, CLERK)

    told = restores.restore(late, "--replace")
    assert told["repeated"] == ["Account closed: thuky"]
    assert told["not_repeated"] == ["Account closed: vanthu"]
    new = restores.serve(old)
    assert not accounts.find(new.doors, "vanthu").closed
    assert (holder(new, first_card), holder(new, card)) == (None, HA)


@pytest.mark.slow
def test_the_newest_state_wins_over_the_backups_in_between(backoffice, restores):
    old = backoffice
    new_card(old, HA)
    backup = restores.back_up(old)
    close(old, CLERK)
    second = new_card(old, HA)
    restores.back_up(old)
    close(old, CLERK, closed=False)
    third = new_card(old, HA)
    assert restores.in_place_of(old, backup)["repeated"] == [f"Card replaced or cancelled: {HA}"]
    new = restores.serve(old)
    assert (holder(new, second), holder(new, third)) == (None, HA)


@pytest.mark.slow
def test_the_recovery_command_leads_in_when_no_administrator_is_left(backoffice, restores):
    old = backoffice
    old.staff(ADMIN)
    backup = restores.back_up(old)
    add_staff(old, "qt", "Ngô Văn Hải", Role.ADMINISTRATOR)
    close(old, ADMIN)
    shutil.copytree(old.doors.settings.data_dir, restores.data)
    told = done(asked("restore", backup, "--data", restores.data, "--replace"))
    assert "the account quantri was added" in told

    new = restores.serve(old)
    assert links.first_administrator(new.doors, "Admin", new.now) is None
    link = json.loads(done(asked("reset-administrator", "--data", restores.data, "--json")))
    new.set(totp_required=False)
    token = link["url"].rpartition("/")[2]
    links.set_up(new.doors, token, PASSWORD, None, at("pc"), new.now)
    admin = new.signed_in("quantri", Door.DESK)
    admin.follow(admin.open("/office"))
    admin.fill_in(REVIEW_PATH)
    assert [it.actor for it in entries(new.doors) if it.act == "accounts_confirmed"] == ["quantri"]


@pytest.mark.slow
def test_damaged_newer_data_is_listed_and_a_mistyped_place_is_refused(backoffice, restores):
    backup = restores.back_up(backoffice)
    mistyped = asked("restore", backup, "--data", restores.data, "--newer", restores.disk)
    assert str(restores.disk) in stopped(mistyped)
    restores.data.mkdir(exist_ok=True)
    (restores.data / "live.sqlite3").write_bytes(b"damaged" * 1000)
    [line] = restores.restore(backup, "--replace")["not_repeated"]
    assert line.startswith("Newer data could not be read")


@pytest.mark.slow
def test_a_province_follows_the_folder_beside_which_it_restores(backoffice, restores):
    backup = restores.back_up(backoffice)
    close(backoffice, CLERK)
    council = restores.data.parent / "councils/tan-phu"
    shutil.copytree(backoffice.doors.settings.data_dir, council / "data")
    shared = {"NGHITRUONG_PROVINCE_SOCKET": str(council / "workers.sock")}
    told = done(asked("restore", backup, "--data", council / STAGED, **shared))
    assert "Account closed: thuky" in told


@pytest.mark.slow
def test_the_browser_repeats_a_closure_and_offers_who_is_left(backoffice, restores, monkeypatch):
    old = backoffice
    add_staff(old, "qt", "Ngô Văn Hải", Role.ADMINISTRATOR)
    register_key(old.doors, old.now)
    code = recovery.create_code(old.doors.settings.keys_dir)
    restores.back_up(old)
    close(old, ADMIN)
    restores.back_up(old)
    monkeypatch.setattr(disks, "detect_disks", lambda _: [disks.Disk(restores.disk, 1, 1)])
    pc = Settings(data_dir=restores.data, files_spare_mb=0)
    lay_out(pc.data_dir / LIVE_FILE)
    source, key_files = restoring.unlock(restoring.find_sources(pc)[1:], code)
    preparation = restoring.Preparation(pc, source, key_files, THE_HUB)
    preparation.run()
    assert (preparation.error, list(preparation.administrators)) == (None, ["qt"])
    preparation.issue_set_up_link(old.doors, "qt", old.now)
    preparation.confirm(replace_accounts=False)
    install_confirmed(pc)

    new = restores.serve(old)
    assert (is_waiting(new.engine), accounts.find(new.doors, ADMIN).closed) == (True, True)
    assert links.look_up(new.doors, preparation.set_up_token, new.now).person == "qt"


@pytest.mark.slow
async def test_the_hall_works_while_the_office_waits(office):
    office.hub.prepare()
    with write(office.hub.engine) as connection:
        end_staff_sign_ins(connection, office.hub.clock.now(), 0)
    office.hub.start()
    clerk, delegate = office.visitor(sentences.CLERK), office.visitor("A5", Door.SEAT)
    pages = [(clerk, "/desk"), (clerk, f"{ONE}/paper"), (delegate, "/tablet"), (delegate, "/shelf")]
    assert [visitor.open(path).status_code for visitor, path in pages] == [200] * len(pages)
    assert (clerk.open(f"{ONE}/cards").status_code, delegate.open("/my").status_code) == (503, 503)
    async with office.hub.screen(sentences.CHAIR, "desk") as desk:
        assert desk.parts


def test_a_clerk_is_told_that_her_duty_was_removed(backoffice):
    add_staff(backoffice, "vanthu", "Đỗ Thị Lan", Role.CLERK)
    clerk = backoffice.signed_in("vanthu", Door.DESK)
    accounts.set_standing(backoffice.doors, "vanthu", frozenset(), THE_HUB, backoffice.later(1))
    cause = "đã cho ông/bà thôi nhiệm vụ"
    assert cause in clerk.open("/office/roster").text
    check = clerk.browser.head("/office/roster", headers={"x-form-check": "1"})
    assert cause in unquote(check.headers["x-form-refusal"])
    assert cause not in clerk.open(REVIEW_PATH).text  # that was never hers
