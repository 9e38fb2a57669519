"""Behind a balancer each request goes to another hub, and one may have been started meanwhile."""

import secrets
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import pytest

from hub.auth.service import Door
from hub.meeting.state.meeting import Seat, SeatPlan
from office.sessions.session.seats.rules import plan_file
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CLERK
from tests.hub.served import Hub
from tests.hub.web.guests import where
from tests.office.forms import filled
from tests.office.kit.register.files_helpers import MESSY, hand_in
from tests.office.kit.register.stock import listed
from tests.office.secretariat import ONE, Secretariat, Visitor
from tests.office.sessions.session.importing.views_helpers import handed_in, session_file
from tests.support.cluster import a_cluster
from tests.support.servers import Postgres, RedisServer

SEATS = f"{ONE}/seats"
SMALL = SeatPlan(width=9, height=9, seats=(Seat(id="Z9", label="Z9", x=1, y=1),))

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]


@pytest.fixture
def hubs(
    tmp_path: Path, postgres: Postgres, redis: RedisServer, bundled: None
) -> Iterator[list[Hub]]:
    database = postgres.new_database(secrets.token_hex(4))
    with a_cluster(tmp_path, database, redis.address, 2, ForkedHub) as made:
        made[0].prepare()
        for hub in made:
            hub.start()
        yield made


@pytest.fixture
def clerk(hubs: list[Hub]) -> Iterator[Callable[[int], Visitor]]:
    """One browser of one clerk, whose requests go to whichever hub a test names."""
    cookies = hubs[0].cookies(CLERK, Door.DESK)
    with ExitStack() as stack:
        visitors = [Visitor(hub.url) for hub in hubs]
        for visitor in visitors:
            stack.callback(visitor.browser.close)
            visitor.browser.cookies.update(cookies)
        yield visitors.__getitem__


def test_a_session_handed_in_at_one_hub_is_stored_at_the_next(
    clerk: Callable[[int], Visitor],
) -> None:
    preview = handed_in(clerk(0), session_file())
    clerk(1).open(preview)
    assert "Trần Văn Cường" in clerk(1).text()
    clerk(0).page = clerk(1).page  # the form was shown by one hub and goes to the other
    stored = clerk(0).send(f"{preview}/store")
    assert clerk(1).follow(stored) == "/office/sessions/2"
    assert "Kỳ họp thứ 32" in clerk(1).text()
    assert clerk(1).open(preview).status_code == 400


def test_an_import_of_guests_sent_to_both_hubs_is_stored_once(
    clerk: Callable[[int], Visitor],
) -> None:
    draft = hand_in(clerk(0), MESSY)
    clerk(1).page = clerk(0).page
    with ThreadPoolExecutor(2) as pool:
        assert len({*pool.map(lambda hub: where(clerk(hub).fill_in(draft)), (0, 1))}) == 1
    assert listed(clerk(1)) == ["Võ Thị Cúc", "Lê Thị Hòa"]


def test_a_plan_of_seats_handed_in_at_one_hub_is_stored_at_the_next(
    clerk: Callable[[int], Visitor],
) -> None:
    clerk(0).open(SEATS)
    preview = clerk(0).follow(clerk(0).hand_in(f"{SEATS}/plan", "hall.json", plan_file(SMALL)))
    clerk(1).open(preview)
    assert clerk(1).follow(clerk(1).send(f"{preview}/store")) == f"{SEATS}?saved"
    clerk(0).open(SEATS)
    assert "Z9" in clerk(0).text()


def test_what_was_changed_at_one_hub_stands_on_the_next_page_of_the_other(
    clerk: Callable[[int], Visitor], redis: RedisServer
) -> None:
    redis.kill()  # nobody tells the other hub: it looks into the journal ten times a second
    settings = f"{ONE}/settings"
    for turn in range(6):
        here, there = clerk(turn % 2), clerk((turn + 1) % 2)
        here.open(settings)
        seconds = str(200 + 10 * turn)
        saved = here.fill_in(f"{settings}/change", first_speech=seconds)
        there.follow(saved)
        assert filled(there.page, f"{settings}/change")["was-first_speech"] == seconds


def test_a_hub_that_was_started_anew_still_has_the_preview(office: Secretariat) -> None:
    clerk = office.opens().visitor(CLERK)
    preview = handed_in(clerk, session_file())
    office.hub.kill()
    office.hub.start()
    assert clerk.open(preview).status_code == 200
    assert clerk.follow(clerk.send(f"{preview}/store")) == "/office/sessions/2"
