"""Who may listen, what they hear, and how few are told at a time."""

import asyncio
from types import SimpleNamespace

import pytest
from msgspec.structs import replace
from sqlalchemy import NullPool, create_engine
from starlette.testclient import TestClient
from starlette.websockets import WebSocketDisconnect

from hub.auth import accounts
from hub.meeting.base import SECOND
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import VoteStage
from office.kit.live import sockets, watcher
from office.kit.live.watcher import NORMAL_PACE, VOTING_PACE, Listener, Watcher, read_changes
from tests.hub.auth.hall import CLERK, HA, THE_HUB
from tests.office.casework.tasks.conftest import shop
from tests.office.kit.register.stock import on_sqlite

__all__ = ["shop"]
PATH = "/office/tasks/changes"


class Ear(list):
    async def send_text(self, text: str) -> None:
        self.append(text)


def socket_of(client, house, visitor, path=PATH, **headers):
    cookie = "; ".join(f"{name}={value}" for name, value in visitor.browser.cookies.items())
    address = house.origin.replace("http", "ws") + path
    return client.websocket_connect(address, headers={"cookie": cookie, **headers})


@on_sqlite
def test_only_readers_listen_and_only_from_our_own_pages(shop):
    house, client = shop.house, TestClient(shop.house.app)
    for who, more in [
        (house.guest(), {}),
        (shop.official(), {}),
        (house.clerk, {"origin": "http://elsewhere.invalid"}),
        (house.clerk, {"path": "/office/tasks/1/nothing"}),
    ]:
        with pytest.raises(WebSocketDisconnect) as no, socket_of(client, house, who, **more):
            pass
        assert no.value.code == 1008


@on_sqlite
def test_listeners_are_bounded_in_number_and_time_and_hear_one_word(shop, monkeypatch):
    house, clerk = shop.house, shop.house.clerk
    monkeypatch.setattr(watcher, "MAX_LISTENERS_PER_USER", 1)
    with TestClient(house.app) as client:
        with socket_of(client, house, clerk, f"{PATH}?since=x") as socket:
            assert socket.receive_text() == "changed"
            with socket_of(client, house, clerk) as second:
                assert second.receive()["code"] == 1013
            shop.give()
            assert socket.receive_text() == "changed"
            socket.send_text("anything")
            assert socket.receive()["type"] == "websocket.close"
        monkeypatch.setattr(sockets, "LIFE_SECONDS", 0)
        with socket_of(client, house, clerk, f"{PATH}?since={2 * house.now}") as socket:
            assert socket.receive()["code"] == 1000


def test_pages_are_told_of_their_tables_only_and_a_few_at_a_time(shop):
    watcher, ears = Watcher(shop.house.site), [Ear() for _ in range(NORMAL_PACE.pages + 1)]
    for ear in ears:
        watcher.add(Listener(ear, HA, "task", shop.house.now + 60 * SECOND))

    def heard() -> list[int]:
        asyncio.run(watcher.poll())
        return [len(ear) for ear in ears]

    assert heard() == [0, 0, 0, 0]
    shop.found("Sở Nội vụ", HA)
    assert heard() == [0, 0, 0, 0]
    shop.give()
    assert heard() == [1, 1, 1, 0]
    shop.give()
    assert heard() == [2, 2, 1, 1]  # who has waited comes first, and hears of both at once
    assert heard() == heard() == [2, 2, 2, 1]


@on_sqlite
def test_an_open_vote_slows_the_watcher_and_a_lost_database_does_not_end_it(shop, caplog):
    voting = Meeting(votes={"1": SimpleNamespace(stage=VoteStage.OPEN, room="hall")})
    hall = SimpleNamespace(office=shop.house.office, at_hand=lambda: voting)
    assert read_changes(hall, None).pace == VOTING_PACE
    without_tables = create_engine("sqlite://", poolclass=NullPool)
    watcher = Watcher(replace(shop.house.site, office=without_tables))
    watcher.add(Listener(Ear(), HA, "task", 0))

    async def survives() -> bool:
        watcher.start()
        while "could not be read" not in caplog.text:  # noqa: ASYNC110
            await asyncio.sleep(0.01)
        return any(it.get_name() == "office changes" for it in asyncio.all_tasks())

    assert asyncio.run(survives())


@on_sqlite
def test_an_open_page_ends_with_its_users_duty(shop, monkeypatch):
    house = shop.house
    monkeypatch.setattr(watcher, "RECHECK_SECONDS", 0)
    with TestClient(house.app) as client, socket_of(client, house, house.clerk) as socket:
        assert socket.receive_text() == "changed"
        shop.give()
        assert socket.receive_text() == "changed"
        house.roles.pop(CLERK, None)
        accounts.set_standing(house.doors, CLERK, frozenset(), THE_HUB, house.now)
        assert socket.receive_text() == "changed"
        assert socket.receive()["code"] == 1008
