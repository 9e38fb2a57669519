"""No rule of level 3, and no collector that is down, stops a vote on a real hub."""

import json
import re
from contextlib import AsyncExitStack

import httpx
import pyotp
import pytest
from msgspec.structs import replace
from sqlalchemy import update

from db.accounts import account
from db.engine import write
from db.sessions import session
from hub.auth import links, lockout
from hub.auth.service import HOUR, AuthService, Door
from hub.auth.totp import Enrolment
from hub.catalogue import text
from hub.meeting.base import SECOND
from hub.meeting.kinds import AttendanceKind, Choice, Form
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_start import PrepareVote
from hub.settings import load
from office.administration.admin.audit import forwarding
from office.administration.admin.audit.queries import LogFilter, read_log
from office.kit.jobs.queue import run_now
from tests.hub.auth.hall import PASSWORD, SECRET, THE_HUB, at
from tests.hub.crowd import all_ask, all_see, council, open_vote
from tests.hub.meeting.sentences import CHAIR, CLERK, plan
from tests.office.administration.admin.audit.collector import Collector, wait_until
from tests.office.secretariat import Visitor
from tests.support.days import day_ahead
from tests.support.machine import needs
from tests.support.pace import PATIENCE

pytestmark = pytest.mark.slow
GUESSED, AWAY, TRIES = "A7", "A8", 6


@pytest.fixture
def collector(tmp_path_factory):
    collector = Collector(tmp_path_factory.mktemp("syslog") / "collector")
    yield collector
    collector.stop()


@pytest.fixture
def hall(office, collector):
    """A level 3 hub shortly before today's sitting. Its chair and clerk were away for years."""
    hub = office.hub
    hub.environment |= {
        "NGHITRUONG_SECURITY_LEVEL": "3",
        "NGHITRUONG_COUNCIL_NETWORKS": "127.0.0.1",
        "NGHITRUONG_WRONG_PER_ACCOUNT_HOUR": str(TRIES),
        "NGHITRUONG_SYSLOG_HOST": "127.0.0.1",
        "NGHITRUONG_SYSLOG_PORT": str(collector.port),
        "SSL_CERT_FILE": str(collector.certificate),
    }
    days = day_ahead(0), day_ahead()
    sittings = tuple(
        replace(sitting, starts=f"{day}T00:00", ends=f"{day}T23:59")
        for sitting, day in zip(plan().sittings, days, strict=True)
    )
    hub.prepare(plan(sittings=sittings, settings=Settings(secret_electronic=True)))
    for person in (CHAIR, CLERK):
        token = links.issue(hub.doors, person, links.Purpose.SET_UP, THE_HUB, hub.clock.now())
        links.set_up(hub.doors, token, PASSWORD, Enrolment(SECRET, 1), at(person), hub.clock.now())
    with write(hub.engine) as connection:
        connection.execute(update(account).values(password_set_at=1, staff_seen_at=1))
    settings = load(hub.data, hub.environment, host="127.0.0.1", port=hub.port)
    hub.doors = AuthService(hub.engine, hub.doors.key, settings)
    hub.start()
    return office


def by_password(visitor: Visitor, person: str, password: str, now: int) -> Visitor:
    visitor.open("/sign-in/staff")
    code = pyotp.TOTP(SECRET).at(now // SECOND)
    visitor.send("/sign-in/staff", login=person, password=password, code=code)
    return visitor


def by_pin(visitor: Visitor, person: str, pin: str) -> Visitor:
    visitor.open("/sign-in?other")
    visitor.send("/sign-in/number", number=person)
    visitor.send("/sign-in/pin", pin=pin)
    return visitor


@needs("rsyslogd")
async def test_a_sitting_opens_and_votes_despite_every_rule_and_the_log_follows(hall, collector):
    hub, now = hall.hub, hall.hub.clock.now
    pins = {person: hall.pin_of(person) for person in (GUESSED, AWAY)}
    own_tablet = by_pin(hall.stranger(), GUESSED, pins[GUESSED])
    own_tablet.browser.cookies.delete("nt-seat")

    # Somebody guesses, each time with a new cookie.
    for _ in range(5):
        by_password(hall.stranger(), CLERK, "sai", now())
    for _ in range(TRIES + 1):
        guesser = by_pin(hall.stranger(), GUESSED, "wrong")
    assert text("en", "doors.account_guarded") in guesser.text()
    locks = [lockout.find_lock(hub.doors, person, now()) for person in (CHAIR, CLERK)]
    assert locks == [lockout.Lock.DORMANT, lockout.Lock.WRONG_TRIES]

    chair, clerk = (by_password(hall.stranger(), who, PASSWORD, now()) for who in (CHAIR, CLERK))
    display = hall.visitor("display", Door.WALL)
    screens = [(chair, "/desk"), (clerk, "/desk"), (display, "/display")]
    assert [visitor.open(path).status_code for visitor, path in screens] == [200] * 3
    with write(hub.engine) as connection:
        connection.execute(update(session).values(active_at=now() - HOUR, seen_at=now() - HOUR))
        soon = update(session).filter_by(door=Door.WALL).values(expires_at=now() + HOUR)
        connection.execute(soon)
    screens.append((clerk, "/office/devices"))
    assert [visitor.open(path).status_code for visitor, path in screens] == [200] * 4
    assert "Max-Age=34560000" in display.answer.headers["set-cookie"]

    # A delegate outside is refused, until the chair enrols the device at the desk.
    away = hall.stranger()
    away.browser.close()
    outside = httpx.HTTPTransport(local_address="127.0.0.2")
    away.browser = httpx.Client(base_url=hub.url, transport=outside, timeout=PATIENCE)
    mark = re.search(r"give the mark (\w{6})", by_pin(away, AWAY, pins[AWAY]).text())[1]
    assert 'data-enrols="yes"' in chair.open("/desk").text
    chair.open("/desk/enrol?session=1")
    assert chair.send("/desk/enrol?session=1", device_mark=mark, owner="8").status_code == 200
    voters = by_pin(own_tablet, GUESSED, pins[GUESSED]), by_pin(away, AWAY, pins[AWAY])

    async with AsyncExitStack() as stack:

        async def screen(visitor: Visitor, kind: str):
            cookies = {cookie.name: cookie.value for cookie in visitor.browser.cookies.jar}
            return await stack.enter_async_context(hub.screen_with(cookies, kind))

        desk, clerks_desk = await screen(chair, "desk"), await screen(clerk, "desk")
        wall = await screen(display, "hall")
        tablets = [await screen(voter, "tablet") for voter in voters]
        await desk.ask(OpenSitting(sitting="B1"))
        present = RecordAttendance(sitting="B1", people=council(85), kind=AttendanceKind.PRESENT)
        await clerks_desk.ask(present)
        await clerks_desk.ask(PrepareVote(title="Nghị quyết", form=Form.SECRET, seconds=300))
        await desk.until(lambda parts: bool(parts["vote"]))
        before_vote = _entries(hall)
        vote = await open_vote(desk)
        await desk.until(lambda parts: parts["vote"]["stage"] == "open")
        await all_see(tablets, "vote", desk.numbers["vote"])
        choices = Choice.FOR, Choice.AGAINST
        await all_ask(tablets, (DropSecretBallot(vote=vote, choice=it) for it in choices))
        await desk.ask(CloseVote(vote=vote))
        await wall.until(lambda parts: parts["vote"]["stage"] == "closed")
        await desk.until(lambda parts: parts["vote"]["stage"] == "closed")
        tally = desk.parts["vote"]["tally"]
        assert (tally["in_favour"], tally["against"]) == (1, 1)

    entries = _entries(hall)
    assert entries == before_vote
    with hall.tables() as tables:

        def state() -> str:
            return forwarding.forwarding_state(hub.engine, tables, hub.doors.settings, now())

        def forward() -> None:
            with write(tables) as connection:
                run_now(connection, forwarding.FORWARD)

        forward()
        wait_until(lambda: state() == "failing")
        collector.start()
        forward()
        bodies = [body for _, body in collector.received(len(entries))]
    assert sorted(body["id"] for body in bodies) == sorted(entry.place.id for entry in entries)
    actions = {body["action"] for body in bodies}
    assert {"account_locked", "device_enrolled", "settings_file_changed"} <= actions
    refusals = {body["details"]["reason"] for body in bodies if body["action"] == "refused"}
    assert {"doors.not_enrolled", "doors.account_guarded"} <= refusals
    assert not re.search("against|ballot|choice", json.dumps(bodies))


def _entries(hall):
    with hall.tables() as tables:
        return list(read_log(hall.hub.engine, tables, LogFilter()))
