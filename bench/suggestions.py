"""How well similar petitions, competence and lead body are suggested.

The held-out half of the model-labelled pairs is searched among 20,000 petitions, by words alone and
with the model. The first run downloads the model. A quick run has 2,000 petitions.
"""

import sys
from collections import defaultdict
from collections.abc import Callable
from contextlib import ExitStack
from datetime import date
from functools import partial
from pathlib import Path
from random import Random
from statistics import median, quantiles
from time import perf_counter

import pytest
from sqlalchemy import Engine

from bench import suggestions_triage
from bench.rounds import Unable
from bench.suggestions_made import Pair, labelled_pairs, other_petitions
from hub.meeting.sitting.names import fold
from hub.settings import Settings
from nghitruong.cli.progress import show_progress
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions import store
from office.casework.petitions.likeness.meaning import index_missing
from office.casework.petitions.likeness.rules import other_hamlets
from office.casework.petitions.likeness.search import similar
from office.casework.petitions.likeness.suggestions import suggest
from office.casework.petitions.likeness.terms import analyze_text
from office.casework.petitions.rules import Source
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.text.similarity.process import MODEL_PROCESS
from tests.support.real_models import install_real_model

# From a text, its commune and a petition to leave out: the ids found, and which are likely.
type Search = Callable[[str, str, int], dict[int, bool]]

PETITIONS, QUICK_PETITIONS = 20_000, 2_000


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    count = QUICK_PETITIONS if quick else PETITIONS
    return {
        "similar": measure_similar(folder, labelled_pairs("test"), count),
        "triage": suggestions_triage.measure(),
    }


def measure_similar(folder: Path, pairs: list[Pair], count: int) -> dict[str, object]:
    settings = Settings(data_dir=folder)
    try:
        install_real_model(folder, "similarity")
    except pytest.skip.Exception as error:
        raise Unable(str(error)) from None
    office = open_office(folder)
    with ExitStack() as closing:
        closing.callback(office.dispose)
        closing.callback(MODEL_PROCESS.close)
        print(f"Storing {count} petitions", file=sys.stderr)
        ids = fill(office, pairs, count)
        started = perf_counter()
        with show_progress(terminal_only=False):
            index_missing(office, settings)
        indexed = perf_counter()
        MODEL_PROCESS.close()
        by_meaning(office, settings, "Đường hỏng", "", 0)
        return {
            "petitions": count,
            "pairs": len(pairs),
            "indexing_s": round(indexed - started, 1),
            "first_search_s": round(perf_counter() - indexed, 1),
            "words": figures(partial(by_words, office), ids),
            "meaning": figures(partial(by_meaning, office, settings), ids),
        }


def fill(office: Engine, pairs: list[Pair], count: int) -> dict[Pair, tuple[int, int]]:
    """Return the ids of each pair's petition and near miss, which are shuffled among the rest."""
    own = {it: [(it.petition, it.commune), (it.near_miss, it.near_miss_commune)] for it in pairs}
    rows = [row for two in own.values() for row in two]
    rows += other_petitions(pairs, count - len(rows))
    Random(48).shuffle(rows)
    with change(office, CLERK, 0) as tx:
        add = partial(store.add, tx, received=date(2026, 1, 5), source=Source.MEETING)
        ids = {(text, place): add(text=text, place=place) for text, place in rows}
    return {pair: (ids[petition], ids[miss]) for pair, (petition, miss) in own.items()}


def by_words(office: Engine, text: str, place: str, without: int) -> dict[int, bool]:
    with office.connect() as connection:
        return {it.row.id: True for it in similar(connection, text, None, place, without=without)}


def by_meaning(
    office: Engine, settings: Settings, text: str, place: str, without: int
) -> dict[int, bool]:
    with office.connect() as connection:
        found = suggest(connection, settings, text, place=place, without=[without], patient=True)
    return {it.row.id: it.likely for it in found}


def figures(search: Search, ids: dict[Pair, tuple[int, int]]) -> dict[str, object]:
    wanted = [(pair.paraphrase, pair.commune, id) for pair, (id, _) in ids.items()]
    return {
        "with_place": _recall(search, wanted),
        "without_place": _recall(search, [(text, "", id) for text, _, id in wanted]),
        "without_diacritics": _recall(search, [(fold(text), at, id) for text, at, id in wanted]),
        "near_misses": _near_misses(search, ids),
    }


def _recall(search: Search, queries: list[tuple[str, str, int]]) -> dict[str, float]:
    first, listed, likely, times = 0, 0, 0, []
    for text, place, id in queries:
        started = perf_counter()
        found = search(text, place, 0)
        times.append(1000 * (perf_counter() - started))
        first += list(found)[:1] == [id]
        listed += id in found
        likely += found.get(id, False)
    return {
        "first": first,
        "in_first_five": listed,
        "called_likely": likely,
        "recall": round(listed / len(queries), 3),
        "median_ms": round(median(times)),
        "p95_ms": round(quantiles(times, n=20, method="inclusive")[-1]),
    }


def _near_misses(search: Search, ids: dict[Pair, tuple[int, int]]) -> dict[str, dict[str, int]]:
    """Count how often a near miss wrongly brings up the petition."""
    counts: dict[str, dict[str, int]] = defaultdict(lambda: defaultdict(int))
    for pair, (id, own) in ids.items():
        found, count = search(pair.near_miss, pair.near_miss_commune, own), counts[_kind(pair)]
        count["of"] += 1
        count["in_first_five"] += id in found
        count["called_likely"] += found.get(id, False)
    return counts


def _kind(pair: Pair) -> str:
    if pair.commune != pair.near_miss_commune:
        return "other_commune"
    differs = other_hamlets(analyze_text(pair.petition), analyze_text(pair.near_miss))
    return "other_hamlet" if differs else "other_matter"
