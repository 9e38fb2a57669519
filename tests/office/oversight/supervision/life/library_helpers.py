"""What `test_library.py` shares with other tests."""

from datetime import date

import pytest
from msgspec.structs import replace

from office.decisions.library import review
from office.decisions.library.acts import load_acts
from office.decisions.library.adding import add_act
from office.decisions.library.reading.acts import ParsedAct
from office.decisions.library.sections import Section
from office.decisions.record.life.rules import LIBRARY, LIFE
from office.kit.council import store as profile
from tests.office.casework.tasks.workshop import Workshop

OURS, MERGED = "Hội đồng nhân dân tỉnh Bắc Ninh", "Hội đồng nhân dân tỉnh Bắc Giang"
OLD, NEW = "05/2020/NQ-HĐND", "09/2022/NQ-HĐND"
TEXT = [
    Section("1", ["Điều 1. Mức thu", "1. Xe đạp <b>.", "2. Xe máy.", "a) Ban đêm."]),
    Section("2", ["Điều 2. Thi hành"]),
    Section("1", ["Điều 1. Phạm vi", "1. Bến xe.", "2. Chợ."], annex=1),
]


@pytest.fixture
def library(backoffice):
    shop = Workshop(backoffice)
    with shop.change() as tx:
        profile.save(tx, level="province", name=OURS)
    return shop


def add(library, number, *made, issuer=OURS, checked=True, digest=None, **facts):
    day = date(int(number.split("/")[1]), 7, 1) if number else None
    parsed = ParsedAct("resolution", issuer, number, day, None, None, None, "Phí", TEXT, made, [])
    with library.change() as tx:
        key, _ = add_act(tx, replace(parsed, **facts), "a.txt", digest)
        if checked:
            review.confirm_acts(tx, [int(key[1:])])
    return key


def confirm(library):
    with library.change() as tx:
        return review.confirm_relations(tx, range(10))


def load(library, key, day="2024-01-01"):
    with library.house.office.connect() as connection:
        return load_acts(connection, [key], date.fromisoformat(day))[key]


def press(library, key, button):
    clerk = library.house.clerk
    clerk.open(f"{LIBRARY}/{key}")
    clerk.follow(clerk.send(f"{LIFE}/acts?{button}"))
