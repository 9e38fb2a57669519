"""Five years of petitions and letters, written through the product's own records."""

import csv
import random
from datetime import date, timedelta
from importlib.resources import files
from typing import Any

from sqlalchemy import Engine

from hub.settings import Settings
from nghitruong.demo.office.registers import CLERK
from office.casework.letters import rules as letter_rules
from office.casework.letters import store as letters
from office.casework.letters.identity import Writer
from office.casework.petitions import store
from office.casework.petitions.directory import Directory
from office.casework.petitions.rules import Result, Source, State
from office.council.places.tables import communes
from office.kit.changes import Change, change
from office.kit.derived_columns import derived_values

DAYS, COMMUNES, BATCH, RECENT = 5 * 365, 130, 500, 90
DAY = timedelta(days=1)
SYLLABLES = "An Bình Cát Diên Đông Hải Hòa Khánh Lộc Minh Nam Phú Quảng Sơn Tân Thủy Vinh Xuân"
FAMILIES = "Nguyễn Trần Lê Phạm Hoàng Võ Đặng Bùi"
WORDS = SYLLABLES.split()
LINES = list(
    csv.DictReader(
        (files("nghitruong.demo.office") / "petitions.csv").read_text("utf-8").splitlines()
    )
)
CLASSIFIED = [line for line in LINES if line["field"]]


def add_petitions(office: Engine, count: int, today: date, now: int) -> None:
    chance = random.Random(19)
    with change(office, CLERK, now) as tx:
        places = add_communes(tx, chance)
        directory = Directory(tx.connection)
    for first in range(0, count, BATCH):
        with change(office, CLERK, now) as tx:
            for number in range(first, min(count, first + BATCH)):
                day = today - DAYS * (count - number) // count * DAY
                place = directory.place(chance.choice(places), day)
                store.add(tx, **place, **_petition(chance, directory, day, today))


def add_communes(tx: Change, chance: random.Random) -> list[str]:
    names = chance.sample([f"{word} {other}" for word in WORDS for other in WORDS], COMMUNES)
    for name in names:
        row = {"kind": "commune", "name": name, "district": "", "group_name": "", "first_day": None}
        tx.insert(communes, **row, **derived_values(communes, row))
    return names


def _petition(
    chance: random.Random, directory: Directory, day: date, today: date
) -> dict[str, Any]:
    """The newest are at every step; the older ones have their result."""
    line, recent = chance.choice(CLASSIFIED), (today - day).days < RECENT
    state = chance.choice(list(State)[:6]) if recent else State.EVALUATED
    said: dict[str, Any] = {"text": _text(chance), "received": day, "source": Source.MEETING}
    said |= {"state": state, "round": f"Kỳ họp {1 + day.month // 7} năm {day.year}"}
    if state is State.RECEIVED:
        return said
    said |= directory.field(line["field"]) | directory.body(line["body"]) | {"level": line["level"]}
    if state is not State.CLASSIFIED:
        said |= {"sent_on": day, "due": day + 30 * DAY}
    if state is State.EVALUATED:
        said |= {"result": chance.choice(list(Result)), "answered_on": day + 28 * DAY}
    return said


def _text(chance: random.Random) -> str:
    return f"Thôn {' '.join(chance.sample(WORDS, 2))}: {chance.choice(LINES)['text']}"


def add_letters(office: Engine, settings: Settings, count: int, today: date, now: int) -> None:
    chance = random.Random(7)
    for first in range(0, count, BATCH):
        with change(office, CLERK, now) as tx:
            for number in range(first, min(count, first + BATCH)):
                day = today - DAYS * (count - number) // count * DAY
                _add_letter(tx, settings, _letter(chance, day), today)


def _add_letter(tx: Change, settings: Settings, new: letters.NewLetter, today: date) -> None:
    result = letters.receive(tx, settings, new)
    if (today - new.received).days > RECENT:
        letters.amend(
            tx, result, due=None, state=letter_rules.State.CLOSED, outcome=letter_rules.Act.GUIDE
        )


def _letter(chance: random.Random, day: date) -> letters.NewLetter:
    name = " ".join((chance.choice(FAMILIES.split()), *chance.sample(WORDS, 2)))
    writer = Writer(name=name, address="Thôn 3", phone=f"09{chance.randrange(10**8):08}")
    kind = chance.choice(list(letter_rules.Kind))
    return letters.NewLetter(writer=writer, kind=kind, summary=_text(chance), received=day)
