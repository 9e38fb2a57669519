"""A security level's rules for staff accounts, and for delegates outside the council's networks."""

import pytest
from sqlalchemy import text

from db.engine import live_engine, write
from db.migrate import upgrade
from hub.auth import accounts, devices, links, lockout, passwords, sign_in
from hub.auth.audit import AuditAction
from hub.auth.policy import policy_of, weaker_than_level
from hub.auth.service import Door
from hub.settings import BadSettings, Settings, load
from tests.hub.auth.hall import ADMIN, CLERK, HA, SON, THE_HUB, at, refused
from tests.hub.auth.levels_helpers import log_in, set_password

STRONG = "Đồng hồ 12 giờ"
DAY = 86_400
OUTSIDE = "203.0.113.9"


def guess(hall, person, count):
    for number in range(count):
        refused(lambda number=number: log_in(hall, person, "sai", f"guess {number}"))


def test_the_level_sets_the_rules_and_single_values_override_them(tmp_path):
    (tmp_path / "settings.toml").write_text(
        "security_level = 3\nidle_minutes = 30\nlockout_tries = 3"
    )
    settings = load(tmp_path, {})
    policy = policy_of(settings)
    assert (policy.password_history, policy.idle_minutes, policy.lockout_tries) == (10, 30, 3)
    assert weaker_than_level(settings) == ["idle_minutes"]
    assert policy_of(Settings()).idle_minutes == 0
    with pytest.raises(BadSettings, match="ADMIN_NETWORKS"):
        load(tmp_path, {"NGHITRUONG_ADMIN_NETWORKS": "10.0.0.0/33"})


@pytest.mark.slow
def test_without_a_level_nothing_locks_or_expires(hall):
    hall.staff(CLERK)
    guess(hall, CLERK, 5)
    hall.later(400 * DAY)
    assert log_in(hall, CLERK).session.person == CLERK
    assert not accounts.has_expired_password(hall.doors, CLERK, hall.now)


@pytest.mark.slow
def test_a_password_needs_four_kinds_and_is_none_of_the_last_ones(hall):
    hall.set(security_level="3", password_history=2)
    for weak in ("a" * 12, "Đồng hồ mười hai", "Matkhau1234a\u0301"):
        assert refused(lambda weak=weak: set_password(hall, CLERK, weak)) == "doors.password_kinds"
    set_password(hall, CLERK, STRONG)
    set_password(hall, CLERK, f"{STRONG}!")
    assert refused(lambda: set_password(hall, CLERK, STRONG)) == "doors.password_used"
    set_password(hall, CLERK, f"{STRONG}?")
    set_password(hall, CLERK, STRONG)


def test_a_level_refuses_common_passwords_and_words_of_the_council_or_the_user(hall):
    easy = (
        *("Password@12345", "P@ssw0rd123456", "Sunshine#20270101", "HĐND-ViệtNam-2027"),
        *("Hoidongnhandan@1", "Lê Thị Thu 1975!", "Thuky@1234567", "Admin.Dragon.2027"),
    )

    def weakness(password):
        with hall.engine.connect() as connection:
            row = accounts.get_row(connection, CLERK)
        error = passwords.weakness(hall.doors.settings, row, password)
        return error and error.reason

    assert set(map(weakness, easy)) == {"doors.password_common"}
    hall.set(security_level="2")
    assert set(map(weakness, easy)) == {"doors.password_common"}
    assert refused(lambda: set_password(hall, CLERK, easy[0])) == "doors.password_common"
    assert set(map(weakness, (STRONG, "Hội đồng họp bên 3 cây bàng", "kT9#vw2Lq!xz"))) == {None}


def test_an_enrolled_device_always_needs_the_pin_and_has_tries_of_its_own(hall):
    pin, phone = hall.pin_of(HA), at("abcdef01")
    hall.set(security_level="2", pin_on_bound_tablets=False, wrong_per_account_hour=2)
    guesses = [hall.knock(HA, "wrong", f"stranger {number}") for number in range(3)]
    assert guesses[-1] == hall.knock(HA, pin, phone.device) == "doors.account_guarded"
    devices.bind(hall.doors, phone.device, HA, THE_HUB, hall.now, enrolled=True)
    assert refused(lambda: sign_in.by_seat(hall.doors, HA, phone, hall.now)) == "doors.pin_needed"
    assert hall.enter(HA, pin, phone.device).session.person == HA
    devices.bind(hall.doors, "stranger 0", HA, THE_HUB, hall.now, enrolled=True)
    assert "doors.account_guarded" in [hall.knock(HA, "wrong", "stranger 0") for _ in range(3)]


def test_a_guarded_sign_in_is_logged_without_an_unknown_name(hall):
    hall.set(wrong_per_account_hour=1)
    for device in "ab":
        refused(lambda device=device: log_in(hall, "typed my password", device=device))
    assert [(it.subject, it.detail["reason"]) for it in hall.audited(AuditAction.REFUSED)] == [
        ("", "doors.account_guarded"),
        ("", "doors.wrong_password"),
    ]


def test_passwords_expire_an_administrators_sooner_and_a_weak_one_at_sign_in(hall):
    for person in (ADMIN, CLERK):
        set_password(hall, person, STRONG)
    hall.staff(HA)
    hall.set(security_level="3")
    log_in(hall, HA)

    def expired():
        people = (HA, ADMIN, CLERK, SON)
        return [one for one in people if accounts.has_expired_password(hall.doors, one, hall.now)]

    hall.later(59 * DAY)
    assert expired() == [HA]
    hall.later(DAY)
    assert expired() == [HA, ADMIN]
    hall.later(30 * DAY)
    assert expired() == [HA, ADMIN, CLERK]


@pytest.mark.slow
def test_five_wrong_passwords_lock_for_twelve_hours_but_never_the_pin(hall):
    hall.staff(HA)
    pin = hall.pin_of(HA)
    hall.set(security_level="2", wrong_per_account_hour=12)
    guess(hall, HA, 4)
    log_in(hall, HA)
    guess(hall, HA, 4)
    assert lockout.find_lock(hall.doors, HA, hall.now) is None
    guess(hall, HA, 1)
    assert refused(lambda: log_in(hall, HA)) == "doors.wrong_or_locked"
    guess(hall, HA, 8)  # more than the account's limit
    assert len(hall.audited(AuditAction.ACCOUNT_LOCKED)) == 1
    assert hall.enter(HA, pin, "new tablet").session.door is Door.SEAT
    hall.later(12 * 3600 - 9 * 30)
    assert log_in(hall, HA).session.person == HA


def test_an_unused_account_is_locked_until_it_is_unlocked(hall):
    hall.staff(HA)
    pin = hall.pin_of(HA)
    hall.set(security_level="2")
    hall.later(44 * DAY)
    log_in(hall, HA)
    hall.later(45 * DAY)
    assert refused(lambda: log_in(hall, HA)) == "doors.lock_dormant"
    hall.enter(HA, pin, "tablet")
    lockout.unlock(hall.doors, HA, THE_HUB, hall.now)
    assert log_in(hall, HA).session.person == HA


def test_outside_a_delegate_needs_their_own_enrolled_device_and_the_pin(hall):
    pin, link = hall.pin_of(HA), hall.link_for(HA)
    phone = at("abcdef01", OUTSIDE)

    def enter(client=phone):
        return sign_in.by_pin(hall.doors, HA, pin, client, hall.now)

    enter()
    hall.set(security_level="2", pin_on_bound_tablets=False)
    assert refused(enter) == "doors.not_enrolled"
    assert refused(lambda: links.redeem(hall.doors, link, phone, hall.now)) == "doors.not_enrolled"
    enter(at("in the hall", "::ffff:192.168.1.4"))
    devices.bind(hall.doors, phone.device, SON, THE_HUB, hall.now)
    assert refused(enter) == "doors.not_enrolled"
    devices.bind(hall.doors, phone.device, HA, THE_HUB, hall.now)
    assert refused(lambda: sign_in.by_seat(hall.doors, HA, phone, hall.now)) == "doors.pin_needed"
    enter()
    links.redeem(hall.doors, link, phone, hall.now)
    hall.set(council_networks="203.0.113.0/24")
    enter(at("another", OUTSIDE))
    assert refused(lambda: enter(at("another", "10.0.0.7"))) == "doors.not_enrolled"


def test_the_address_of_a_hall_display_counts_as_the_councils(hall):
    pin = hall.pin_of(HA)
    hall.set(security_level="3")
    links.redeem(hall.doors, hall.link_for(CLERK, door=Door.WALL), at("wall", OUTSIDE), hall.now)
    assert sign_in.by_pin(hall.doors, HA, pin, at("tablet", OUTSIDE), hall.now).session.person == HA


def test_an_upgrade_dates_passwords_and_last_use_from_the_stored_data(tmp_path):
    engine = live_engine(tmp_path)
    upgrade(engine, to="0014_single_sign_on")
    with write(engine) as connection:
        for statement in (
            "INSERT INTO account (person, name, login, password, created_at)"
            " VALUES ('a', 'A', 'a', 'hash', 1), ('b', 'B', 'b', NULL, 1)",
            "INSERT INTO audit (at, actor, act, subject, address, detail)"
            " VALUES (5, 'a', 'secrets_set', 'a', '', '{}'), (6, 'a', 'signed_in', 'a', '', '{}')",
            "INSERT INTO door_session (id, token, person, door, device, signed_in, address, agent,"
            " created_at, seen_at, expires_at)"
            " VALUES ('s', x'00', 'a', 'desk', '', 1, '', '', 6, 9, 20)",
        ):
            connection.execute(text(statement))
    upgrade(engine)
    with engine.connect() as connection:
        query = text("SELECT password_set_at, staff_seen_at FROM account ORDER BY person")
        assert connection.execute(query).all() == [(5, 9), (0, 0)]
    engine.dispose()
