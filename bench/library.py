"""How well and how fast the library answers, beside plain BM25, on SQLite and PostgreSQL.

`python -m bench library [FOLDER]` needs a folder with `alqac/` and `resolutions/`. A quick run has
a tenth of the made-up acts, and asks ALQAC's questions without the model.
"""

import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from random import Random
from time import perf_counter, sleep
from typing import Any

import httpx
import pytest
from sqlalchemy import Engine, select

from bench import library_data as data
from bench.ballots import council, opening
from bench.documents import QUICK_SHARE, descendants, megabytes
from bench.office import ROUNDS, VOTERS, WARM, fanout_figures, times_of, voting
from bench.rounds import Unable
from bench.search_pg import BYTE_ORDER, DEBIAN_DEFAULTS
from db.engine import write
from hub.meeting.sitting.names import fold
from hub.settings import Settings
from office.decisions.library.indexing import LISTED
from office.decisions.library.search.meaning import encode_batch, model_key
from office.decisions.library.search.passages import search_passages
from office.decisions.library.tables import passages, vectors
from office.decisions.library.texts import load_text
from office.decisions.record.life.rules import entered_key
from office.decisions.record.life.tables import entered
from office.kit.database.engine import open_office
from office.text.similarity.process import MODEL_PROCESS
from office.text.similarity.questions import read_question
from office.text.similarity.vectors import Vectorizer
from tests.hub.served import Hub, a_hub
from tests.support.real_models import cached_model, install_real_model
from tests.support.servers import Postgres, running

type Search = Callable[[str], list[data.Place]]

SOURCE = Path(__file__).parents[2] / "shared" / "data"
IMPORTED, COPIES = 1000, 9
COMMAND_SECONDS = 3600
BALLOT_PAUSE = 0.2
KEYWORDS = ("học phí", "ngân sách", "quy định", "ma tuy", '"bảo vệ môi trường"')
SEARCH_BARS = {"search_with_model_p95_ms": 150}
BARS = SEARCH_BARS | {"search_p95_ms": 300, "import_s": 600, "import_mb": 1000}


def measure(folder: Path, *, quick: bool, source: Path = SOURCE) -> dict[str, object]:
    check_inputs(source)
    share = QUICK_SHARE if quick else 1
    laws = data.write_laws(source, folder / "laws")
    made_up = data.write_acts(source, folder / "acts", range(IMPORTED // share))
    real = sorted((source / "resolutions").glob("[0-9]*"))
    legal, everyday = data.alqac_questions(source), data.everyday_questions()
    figures: dict[str, Any] = {"sqlite": {}, "postgres": {}}
    with running(Postgres(None, **DEBIAN_DEFAULTS)) as postgres:

        def installation(database: str, name: str) -> Settings:
            print(f"{database}: {name}", file=sys.stderr)
            url = postgres.new_database(name, BYTE_ORDER) if database == "postgres" else ""
            return Settings(data_dir=folder / database / name, database_url=url)

        for database, own in figures.items():
            settings = installation(database, "alqac")
            own |= measure_answers(settings, [laws], {"alqac": legal}, with_model=not quick)
            settings = installation(database, "resolutions")
            own |= measure_answers(settings, real, everyday, with_model=True)
            own["relations"] = measure_relations(settings)
        MODEL_PROCESS.close()
        for database, own in figures.items():
            settings = installation(database, "large")
            with a_hub(settings.data_dir, DATABASE_URL=settings.database_url) as hub:
                own |= measure_speed(hub, settings, made_up, timed_questions(source))
    return figures | {"bars": BARS}


def check_inputs(source: Path) -> None:
    """Raise `Unable` if the texts or the model are missing."""
    if not ((source / "alqac").is_dir() and (source / "resolutions").is_dir()):
        raise Unable(f"{source} has no alqac/ and resolutions/; see docs/accuracy.md")
    try:
        cached_model("similarity")
    except pytest.skip.Exception as error:
        raise Unable(str(error)) from None


def timed_questions(source: Path) -> list[str]:
    sentences = (*data.alqac_questions(source), *data.everyday_questions()["held_out"])
    numbers = (data.act_number(number) for number in range(0, 100, 20))
    return [*(question.text for question in sentences), *KEYWORDS, *numbers]


def measure_answers(
    settings: Settings, paths: list[Path], sets: dict[str, list[data.Question]], *, with_model: bool
) -> dict[str, object]:
    run_command(settings, "import", *paths)
    with opened(settings) as office:
        searches = {"bm25": _plain_bm25(office), "words": _our_search(office, None)}
        if with_model:
            install_real_model(settings.data_dir, "similarity")
            while encode_batch(office, settings):
                pass
            searches["meaning"] = _our_search(office, settings)
        return {
            name: {
                method + suffix: count_answers(search, questions, spell)
                for method, search in searches.items()
                for suffix, spell in (("", str), ("_without_diacritics", fold))
            }
            for name, questions in sets.items()
        }


def count_answers(
    search: Search, questions: list[data.Question], spell: Callable[[str], str]
) -> dict[str, int]:
    """Count by places in the list as it is shown, where one act may take several."""
    found = [list(map(one.is_answered_by, search(spell(one.text)))) for one in questions]
    counts = {f"first_{most}": sum(any(hits[:most]) for hits in found) for most in (1, 5, 10)}
    return counts | {"nothing": found.count([]), "of": len(questions)}


def measure_relations(settings: Settings) -> dict[str, int]:
    rows = data.read_table("library_relations.csv")
    labelled = {
        (row["file"], row["kind"].replace("annuls", "repeals"), row["number"]) for row in rows
    }
    proposed = {
        (act["file"], relation["kind"], relation["number"])
        for act in run_command(settings, "list")
        for relation in act["relations"]
    }
    return {"labelled": len(labelled), "proposed": len(proposed), "both": len(labelled & proposed)}


def measure_speed(
    hub: Hub, settings: Settings, files: Path, questions: list[str]
) -> dict[str, object]:
    hub.prepare(council(VOTERS), *opening(VOTERS))
    figures = _import_beside_a_vote(hub.start(), settings, files)
    with opened(settings) as office:
        hub.stop()  # copying holds the write lock for minutes
        with data.indexed_afterwards(office):
            data.copy_acts(office, COPIES)
        hub.start()
        figures["acts"] = len(_file_names(office))
        figures |= time_searches("search", hub, questions)
        figures["passages"] = add_random_vectors(office, settings)
        figures |= time_searches("search_with_model", hub, questions)
        if not settings.database_url:
            figures |= _time_calls("bm25", _plain_bm25(office), questions[::5])
    return figures


def _import_beside_a_vote(hub: Hub, settings: Settings, files: Path) -> dict[str, object]:
    with ExitStack() as stack:
        ballot = voting(hub, settings.data_dir.parent, stack)

        def paced_ballot() -> Any:
            sleep(BALLOT_PAUSE)
            return ballot()

        alone = [paced_ballot() for _ in range(WARM + ROUNDS)][WARM:]
        began, loaded, peak = perf_counter(), [], 0.0
        process = stack.enter_context(_start(settings, subprocess.DEVNULL, "import", files))
        while process.poll() is None and perf_counter() - began < COMMAND_SECONDS:
            family = process.pid, *descendants(process.pid)
            peak = max(peak, sum(megabytes(pid, "VmHWM") for pid in family))
            loaded.append(paced_ballot())
        seconds = perf_counter() - began
        if process.returncode != 0:
            raise Unable("the import failed")
        alone += [paced_ballot() for _ in range(ROUNDS)]
    vote = fanout_figures(alone, loaded)
    return {"import_s": round(seconds, 1), "import_mb": round(peak), "vote": vote}


def time_searches(name: str, hub: Hub, questions: list[str]) -> dict[str, float]:
    with httpx.Client(base_url=hub.url, cookies=hub.cookies("A5"), timeout=60) as tablet:

        def ask(question: str) -> Any:
            return tablet.get("/shelf/search", params={"q": question}).raise_for_status().json()

        times = _time_calls(name, ask, questions)
        if not ask(KEYWORDS[-1])["passages"]:
            raise Unable("the tablet finds nothing in the library")
    return times


def _time_calls(name: str, ask: Callable[[str], object], questions: list[str]) -> dict[str, float]:
    times = []
    for question in questions:
        began = perf_counter()
        ask(question)
        times.append((perf_counter() - began) * 1e3)
    return times_of(name, times) | {f"{name}_first_ms": round(times[0])}


def add_random_vectors(office: Engine, settings: Settings) -> int:
    """Encoding so many passages takes hours, and comparing takes as long whatever the values."""
    model, random = cached_model("similarity"), Random(0)
    width = Vectorizer(model).width
    with write(office) as connection:
        ids = connection.scalars(select(passages.c.id)).all()
        rows = [{"passage": id, "vector": random.randbytes(width)} for id in ids]
        connection.execute(vectors.insert().values(model=model_key(model)), rows)
    vectorizer = Vectorizer(install_real_model(settings.data_dir, "similarity"))
    if hasattr(vectorizer, "store_topics"):  # a baseline may lack it
        vectorizer.store_topics()  # as encoding does
    return len(ids)


def _our_search(office: Engine, settings: Settings | None) -> Search:
    names = _file_names(office)

    def search(text: str) -> list[data.Place]:
        with office.connect() as connection:
            found = search_passages(connection, read_question(text), LISTED, settings, patient=True)
        return [(names[passage.act], passage.article) for passage in found]

    return search


def _plain_bm25(office: Engine) -> Search:
    names = _file_names(office)
    with office.connect() as connection:
        return data.PlainBm25(
            (name, section.article, " ".join(section.paragraphs))
            for key, name in names.items()
            for section in load_text(connection, key)
        )


def _file_names(office: Engine) -> dict[str, str]:
    with office.connect() as connection:
        rows = connection.execute(select(entered.c.id, entered.c.file_name))
        return {entered_key(id): Path(name).stem for id, name in rows}


@contextmanager
def opened(settings: Settings) -> Iterator[Engine]:
    office = open_office(settings.data_dir, settings.database_url)
    try:
        yield office
    finally:
        office.dispose()


@contextmanager
def _start(
    settings: Settings, output: int, *arguments: str | Path
) -> Iterator[subprocess.Popen[bytes]]:
    command = [sys.executable, "-m", "nghitruong", "library", *map(str, arguments)]
    command += ["--json", "--data", str(settings.data_dir)]
    environment = os.environ | {"DATABASE_URL": settings.database_url}
    with subprocess.Popen(command, stdout=output, env=environment) as process:
        try:
            yield process
        finally:
            process.kill()


def run_command(settings: Settings, *arguments: str | Path) -> Any:
    with _start(settings, subprocess.PIPE, *arguments) as process:
        output, _ = process.communicate(timeout=COMMAND_SECONDS)
    if process.returncode:
        raise Unable(f"library {arguments[0]} failed: {output[-500:].decode(errors='replace')}")
    return json.loads(output)
