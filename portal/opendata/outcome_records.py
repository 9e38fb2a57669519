"""Resolutions, promises, petitions and feedback as records. The constants are columns of CSV."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.official.document import Paragraph, Table
from office.official.looks import shown
from office.publishing.petitions.public import standings
from office.record.archive.akoma import by_article
from portal.opendata.formats import Record, picked

if TYPE_CHECKING:
    from collections.abc import Iterator

    from office.official.document import Block
    from office.publishing.resolutions.public import Resolution
    from portal.opendata.published import Published

_RESOLUTION = "key notation title day normative effective expires force session item version"
_PROMISE = "key session body text day due kept_on disputed fields places version"
_TASK = "article title body status first_due due done amount amount_done amount_of disputed"
RESOLUTION = f"{_RESOLUTION} tasks_total tasks_done tasks_late"
PROMISE = f"{_PROMISE} outcome days_late"
_PETITION = "key text place field received"
_STANDING = "state result body due answered_on confirmation"
PETITION = f"{_PETITION} {_STANDING}"
CASE = "code kind title place body state mark received_on first_due due done_on days_late lat lon"


def resolution(public: Published, one: Resolution) -> Record:
    articles = by_article(one.official)[1:] if one.official else []
    return public.record(one, _RESOLUTION) | {
        **{f"tasks_{name}": it for name, it in one.tally(public.today)._asdict().items()},
        "articles": [
            {"number": number, "text": "\n".join(_words(shown(it)) for it in blocks)}
            for number, blocks in articles
        ],
        "relations": [picked(it, "kind passive notation since") for it in one.relations],
        "tasks": [picked(it, _TASK) for it in one.tasks],
    }


def _words(block: Block) -> str:
    if isinstance(block, Table):
        return "\n".join("\t".join(row) for row in (block.heads, *block.rows) if row)
    return block.text if isinstance(block, Paragraph) else block.description


def resolutions(public: Published) -> list[Record]:
    return [resolution(public, it) for it in public.resolutions]


def promises(public: Published) -> Iterator[Record]:
    for one in public.promises:
        yield public.record(one, _PROMISE) | {
            "outcome": one.outcome(public.today),
            "days_late": one.days_late(public.today),
            "tasks": [picked(it, _TASK) for it in one.tasks],
        }


def petitions(public: Published) -> Iterator[Record]:
    standing = standings(public.connection, public.petitions)
    for one in (it for it in public.petitions if it.key in standing):
        answers = [picked(it, "body day notation text") for it in one.answers]
        yield (
            public.record(one, _PETITION)
            | {it: standing[one.key][it] for it in _STANDING.split()}
            | {"answers": answers}
        )


def feedback(public: Published) -> Iterator[Record]:
    for case in public.cases():
        yield picked(case, CASE) | {"url": public.url(f"/feedback/{case.code}")}


def feedback_map(public: Published) -> Record:
    return {"type": "FeatureCollection", "features": list(map(_feature, feedback(public)))}


def _feature(case: Record) -> Record:
    position = case["lon"], case["lat"]
    point = None if None in position else {"type": "Point", "coordinates": position}
    return {"type": "Feature", "id": case["code"], "geometry": point, "properties": case}
