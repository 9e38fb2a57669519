"""What a council has held in decades costs a hub nothing, and is there when somebody opens it."""

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import httpx
import pytest
from sqlalchemy import update

from db import journal
from db.engine import LIVE_FILE
from hub.auth.service import Door
from hub.meeting.kinds import SceneKind
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.sitting.session import OpenSitting
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.past import hold
from tests.hub.served import Hub, a_hub
from tests.support.failures import expects_error

pytestmark = pytest.mark.slow

HELD = 300
OVERLAPPING = 2  # looks at the record that happen to meet take a thread and a connection each
UNDER_WAY = CHAIR, OpenSitting(sitting="B1")


@pytest.fixture
def hub(tmp_path: Path) -> Iterator[Hub]:
    with a_hub(tmp_path, ForkedHub) as made:
        yield made


def costs(hub: Hub) -> tuple[int, int]:
    """Return how many threads a hub has, and how often it has opened the record."""
    assert hub.process is not None
    process = Path(f"/proc/{hub.process.pid}")
    opened = []
    for handle in (process / "fd").iterdir():
        with suppress(FileNotFoundError):  # closed since the listing
            opened.append(str(handle.readlink()))
    return len(list((process / "task").iterdir())), opened.count(str(hub.data / LIVE_FILE))


def health(hub: Hub) -> dict[str, int]:
    """Return what a hub says of itself to whoever asks."""
    told: dict[str, int] = httpx.get(f"{hub.url}/healthz", timeout=20).json()
    return told


def page(hub: Hub, path: str, person: str = CLERK) -> httpx.Response:
    """Ask for a page as somebody of the office, and follow where it leads."""
    with httpx.Client(
        base_url=hub.url, cookies=hub.cookies(person, Door.DESK), timeout=20
    ) as guest:
        return guest.get(path, follow_redirects=True)


async def test_hundreds_of_past_sessions_cost_a_hub_nothing(hub: Hub, tmp_path: Path) -> None:
    with a_hub(tmp_path / "young", ForkedHub) as young:
        young.prepare(None, UNDER_WAY)
        least = costs(young.start())
    hold(hub, HELD)
    hub.prepare(None, UNDER_WAY)
    hub.start()
    assert max(old - young for old, young in zip(costs(hub), least, strict=True)) <= OVERLAPPING
    assert health(hub) == {"sessions": HELD + 1, "open": 1, "screens": 0}
    async with hub.screen(CHAIR, "desk") as desk:
        assert desk.parts["session"]["name"] == "Kỳ họp thứ 31"
    front = page(hub, "/office/prepare").text
    assert front.count("Kỳ họp đã qua") == HELD
    assert f'href="/office/sessions/{HELD}"' in front


async def test_a_past_session_is_there_when_somebody_opens_it(hub: Hub) -> None:
    hold(hub, 5)
    hub.prepare(None, UNDER_WAY)
    hub.start()
    assert "Kỳ họp đã qua" in page(hub, "/office/sessions/2").text
    assert page(hub, "/office/sessions/2/paper").status_code == 200
    async with (
        hub.screen(CHAIR, "desk", session="4") as desk,
        hub.screen("A5", session="4") as tablet,
    ):
        told = await desk.ask(ShowScene(kind=SceneKind.NOTICE, text="Đính chính"))
        await desk.until(lambda parts: parts["scene"].get("text") == "Đính chính")
        assert tablet.parts["session"]["stage"] == "closed"
    with hub.engine.connect() as connection:
        assert journal.head(connection, 4).number == told["number"]
    assert health(hub)["open"] == 3


@expects_error("a session can't be opened")
def test_a_damaged_past_session_stops_nobody(hub: Hub) -> None:
    hold(hub, 3)
    hub.prepare(None, UNDER_WAY)
    second = (journal.event.c.meeting == 2) & (journal.event.c.number == 1)
    with hub.engine.begin() as connection:
        connection.execute(update(journal.event).where(second).values(body=b"{}"))
    hub.start()
    assert page(hub, "/office/prepare").text.count("Kỳ họp đã qua") == 2
    told = page(hub, "/office/sessions/2")
    assert told.status_code == 400
    assert "nghitruong verify" in told.text
    assert page(hub, "/office/sessions/3").status_code == 200


def test_no_session_is_opened_that_there_is_not(hub: Hub) -> None:
    hold(hub, 1)
    hub.start()
    for number in ("2", "0", "999999999", "99999999999999999999"):
        assert page(hub, f"/office/sessions/{number}").status_code == 404
        assert page(hub, f"/desk?session={number}", CHAIR).status_code == 200
