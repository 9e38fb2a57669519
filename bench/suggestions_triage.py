"""How often triage suggests a competence and a lead body, and how often it is right.

A council starts with the tuning half as its decisions. Each held-out petition gets its suggestion
and is then decided as labelled. A `_new` council has no decisions and makes none. The baselines
are the council's own level and the most frequent body of the tuning half.

`data/triage.csv` is made up and model-labelled. The shared petitions are made from some forty
sentences, which occur in both halves: `shared_unseen` hides each petition's own sentence.
"""

import csv
import json
import random
import time
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import date
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from sqlalchemy import func, select

from nghitruong.demo.office.registers import CLERK
from office.casework.petitions.directory import Directory
from office.casework.petitions.rules import State
from office.casework.petitions.tables import petitions
from office.casework.petitions.triage.bodies import CurrentBodies
from office.casework.petitions.triage.suggestions import Guess, Guesser, own_level
from office.casework.petitions.usual_fields import usual_fields
from office.kit.changes import Change, change
from office.kit.council.profile import CouncilLevel, Profile, call_with_profile
from office.kit.database.engine import open_office
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.rights.tables import unit

LABELLED = Path(__file__).with_name("data") / "triage.csv"
SHARED = Path(__file__).parents[2] / "shared" / "data" / "petitions.csv"
SHARED_LEVELS = {"Cấp tỉnh": "province", "Cấp huyện": "commune", "Trung ương": "central"}
PROFILES = {
    "province": Profile(level=CouncilLevel.PROVINCE, name="Hội đồng nhân dân tỉnh Hương Giang"),
    "commune": Profile(level=CouncilLevel.COMMUNE, name="Hội đồng nhân dân xã Tân Phú"),
}
TARGET, PETITIONS, ROUNDS = 0.85, 20_000, 9
Figures = dict[str, Any]


class Example(NamedTuple):
    text: str
    place: str
    level: str
    body: str
    field: str


def measure() -> Figures:
    sets: Figures = {}
    for council, profile in PROFILES.items():
        sets |= call_with_profile(profile, measure_council, council, *labelled_halves(council))
    if SHARED.exists():
        halves = shared_halves()
        sets |= measure_council("shared", *halves)
        sets["shared_unseen"] = _measure_unseen(*halves)
    misses = [
        f"{name}.{question}"
        for name, questions in sets.items()
        for question, figures in questions.items()
        if figures["right"] < TARGET * figures["suggested"]
    ]
    return sets | {"speed": _measure_speed(), "misses": misses}


def labelled_halves(council: str) -> tuple[list[Example], list[Example]]:
    halves: dict[str, list[Example]] = {"tuning": [], "held_out": []}
    for line in _read(LABELLED):
        if line["council"] == council:
            halves[line["half"]].append(Example(*(line[name] for name in Example._fields)))
    return halves["tuning"], halves["held_out"]


def shared_halves() -> tuple[list[Example], list[Example]]:
    """One province is held out. Bodies get today's names, and marked duplicates are left out."""
    with _council() as tx:
        bodies = CurrentBodies(tx.connection, Directory(tx.connection), date.max)
    halves: dict[str, list[Example]] = {"Bắc Kạn": [], "Thái Nguyên": []}
    for line in _read(SHARED):
        level, place = SHARED_LEVELS[line["cap_tham_quyen"]], f"xã {line['xa']}"
        body = bodies.name(f"UBND {place}" if level == "commune" else line["co_quan_giai_quyet"])
        if not line["trung_voi"]:
            example = Example(line["noi_dung"], place, level, body, line["linh_vuc"])
            halves[line["tinh"]].append(example)
    return halves["Bắc Kạn"], halves["Thái Nguyên"]


def measure_council(name: str, earlier: list[Example], later: list[Example]) -> Figures:
    with _council() as tx:
        new = [(example, _guess(tx, example)) for example in later]
        _decide(tx, earlier)
        experienced = []
        for example in later:
            experienced.append((example, _guess(tx, example)))
            _decide(tx, [example])
    return {name: _score(earlier, experienced), f"{name}_new": _score(earlier, new)}


def _measure_unseen(earlier: list[Example], later: list[Example]) -> Figures:
    def opening(example: Example) -> str:
        return " ".join(example.text.split()[2:6])

    guesses = []
    with _council() as tx:
        for hidden in sorted(set(map(opening, later))):
            tx.connection.execute(petitions.delete())
            _decide(tx, (case for case in earlier if opening(case) != hidden))
            guesses += [(case, _guess(tx, case)) for case in later if opening(case) == hidden]
    return _score(earlier, guesses)


def _measure_speed() -> Figures:
    """Processor time for one suggestion. Each text joins three examples, so few are copies."""
    examples, chance = labelled_halves("province")[0], random.Random(1)

    def made_up() -> Example:
        parts = chance.sample(examples, 3)
        return parts[0]._replace(text=" ".join(part.text for part in parts))

    def timed(decisions: int) -> int:
        _decide(tx, (made_up() for _ in range(decisions)))
        start = time.process_time()
        _guess(tx, made_up())
        return round(1000 * (time.process_time() - start))

    with _council() as tx:
        return {
            "petitions": PETITIONS,
            "first_ms": timed(PETITIONS),
            "after_a_decision_ms": median(timed(1) for _ in range(ROUNDS)),
            "otherwise_ms": median(timed(0) for _ in range(ROUNDS)),
        }


def _score(earlier: list[Example], guesses: list[tuple[Example, Guess]]) -> Figures:
    """Given the competence, only the council's own level counts: a commune's body is no guess."""
    own = own_level()
    frequent = Counter(example.body for example in earlier).most_common(1)[0][0]
    given = [(case.body, guess.bodies.get(own, "")) for case, guess in guesses if case.level == own]
    return {
        "competence": _figures([(case.level, guess.level) for case, guess in guesses], own),
        "lead_body": _figures([(case.body, guess.body) for case, guess in guesses], frequent),
        "lead_body_given_competence": _figures(given, frequent),
    }


def _figures(answers: list[tuple[str, str]], baseline: str) -> Figures:
    labels = [label for label, _ in answers]
    suggested = [label for label, suggestion in answers if suggestion]
    right = sum(label == suggestion for label, suggestion in answers)
    return {
        "cases": len(labels),
        "suggested": len(suggested),
        "right": right,
        "precision": _share(right, len(suggested)),
        "coverage": _share(len(suggested), len(labels)),
        "baseline": _share(labels.count(baseline), len(labels)),
        "baseline_on_suggested": _share(suggested.count(baseline), len(suggested)),
    }


def _share(part: int, whole: int) -> float | None:
    return round(part / whole, 3) if whole else None


@contextmanager
def _council() -> Iterator[Change]:
    """Open an empty office whose units are the bodies of the built-in fields."""
    with TemporaryDirectory() as folder:
        office = open_office(Path(folder), "")
        try:
            with change(office, CLERK, 0) as tx:
                _add_departments(tx)
                yield tx
        finally:
            office.dispose()


def _add_departments(tx: Change) -> None:
    for name in sorted({line["body"] for line in usual_fields()} - {""}):
        row = {"kind": "department", "name": name, "first_day": None}
        tx.insert(unit, **row, **derived_values(unit, row))


def _decide(tx: Change, examples: Iterable[Example]) -> None:
    """Skip the change log and the search index, which suggestions do not read."""
    first = (tx.connection.scalar(select(func.max(petitions.c.number))) or 0) + 1
    common = empty_text_values(petitions) | {
        "state": State.CLASSIFIED,
        "received": date(2026, 1, 5),
    }
    rows = [common | case._asdict() | {"number": n} for n, case in enumerate(examples, first)]
    if rows:
        tx.connection.execute(
            petitions.insert(), [row | derived_values(petitions, row) for row in rows]
        )


def _guess(tx: Change, example: Example) -> Guess:
    return Guesser(tx.connection).guess(example.text, {"place": example.place})


def _read(path: Path) -> list[dict[str, str]]:
    return list(csv.DictReader(path.read_text("utf-8-sig").splitlines()))


if __name__ == "__main__":
    print(json.dumps(measure(), indent=2))
