"""A delegate searches an archive of 10,000 documents of 20 pages, over HTTP."""

import io
import time
from collections import defaultdict
from collections.abc import Iterator
from random import Random

import httpx
from sqlalchemy import Engine

from bench.documents_made import BODIES, DOCUMENTS_A_SESSION, PAGES, fill_archive, sentences
from bench.office import times_of
from bench.rounds import Unable
from hub.meeting.sitting.names import fold
from office.kit.files.content import save_file
from tests.hub.served import Hub

ROUNDS = 40


def searching(hub: Hub, office: Engine, count: int) -> dict[str, object]:
    """Return the time of all searches, and the 95th percentile of each kind."""
    began = time.monotonic()
    fill_archive(office, count, save_file(office, hub.doors.settings, io.BytesIO(b"RIFF"), 0))
    pace = round(count * PAGES / (time.monotonic() - began))
    chance, took = Random(3), defaultdict[str, list[float]](list)
    with httpx.Client(base_url=hub.url, cookies=hub.cookies("A5"), timeout=60) as tablet:
        for kind, asked in (search for _ in range(ROUNDS) for search in searches(chance, count)):
            answer = tablet.get("/shelf/search", params={"scope": "archive"} | asked)
            if not answer.raise_for_status().json()["hits"] and kind in ("phrase", "number"):
                raise Unable(f"nothing was found for {asked}")
            took[kind].append(answer.elapsed.total_seconds() * 1e3)
    kinds = {kind: times_of("", times)["_p95_ms"] for kind, times in took.items()}
    sizes = {"documents": count, "pages_indexed_a_second": pace, "search_p95_ms_by_kind": kinds}
    return times_of("search", [ms for times in took.values() for ms in times]) | sizes


def searches(chance: Random, count: int) -> Iterator[tuple[str, dict[str, str]]]:
    def stretch(length: int) -> str:
        words = chance.choice(sentences()).split()
        first = chance.randrange(max(1, len(words) - length))
        return " ".join(words[first : first + length]).translate(str.maketrans("", "", '"“”'))

    session = chance.randrange(max(1, count // DOCUMENTS_A_SESSION)) + 1
    yield "word", {"q": stretch(1)}
    yield "words", {"q": stretch(3)}
    yield "no_diacritics", {"q": fold(stretch(2))}
    yield "phrase", {"q": f'"{stretch(5)}"'}
    yield "words_apart", {"q": f"{stretch(2)} {stretch(2)}"}
    yield "number", {"q": f"{chance.randrange(count) + 1}/TTr-UBND"}
    yield "one_session", {"q": stretch(2), "scope": "session", "session": str(session)}
    yield "kind_and_body", {"q": stretch(2), "kind": "annex", "body": chance.choice(BODIES)}
