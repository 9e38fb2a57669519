"""Resolutions, promises, petitions and feedback as records. The constants are columns of CSV."""

import re
from collections.abc import Iterable, Iterator

from msgspec import UnsetType

from office.public.publishing.papers import Correction
from office.public.publishing.petitions.public import statuses_by_key
from office.public.publishing.resolutions.public import PublishedResolution
from office.text.official.document import Block, Paragraph, Table
from office.text.official.inline_styles import display_block
from portal.opendata.formats import DataRecord, pick_fields
from portal.opendata.published import PublicData

_RESOLUTION = "key notation title day normative effective expires force session item version"
_PROMISE = "key session body text day due kept_on disputed fields places version"
_TASK = "article title body status first_due due done amount amount_done amount_of disputed"
RESOLUTION = f"{_RESOLUTION} tasks_total tasks_done tasks_late kind issuer"
PROMISE = f"{_PROMISE} outcome days_late"
_ARTICLE = re.compile(r"(Điều\s+\d+[a-zđ]?\s*[.:])\s*(.*)", re.DOTALL)
_PETITION = "key text place field received"
_STANDING = "state result body due answered_on confirmation"
PETITION = f"{_PETITION} {_STANDING}"
CASE = "code kind title place body state mark received_on first_due due done_on days_late lat lon"


def resolution(public: PublicData, published: PublishedResolution) -> DataRecord:
    issued = published.official or next(iter(published.texts), None)
    articles = _by_article(issued.blocks)[1:] if issued else []
    return public.record(published, f"{_RESOLUTION} kind issuer") | {
        **{
            f"tasks_{name}": entry
            for name, entry in published.tally(public.today)._asdict().items()
        },
        **correction_of(published.correction),
        "articles": [
            {"number": number, "text": "\n".join(_words(display_block(block)) for block in blocks)}
            for number, blocks in articles
        ],
        "relations": [
            pick_fields(relation, "kind passive notation since") for relation in published.relations
        ],
        "tasks": [pick_fields(task, _TASK) for task in published.tasks],
    }


def correction_of(letter: Correction | UnsetType) -> DataRecord:
    """Return the field that names the paper which corrects another, if there is one."""
    return {"corrected_by": pick_fields(letter, "notation day")} if letter else {}


def _by_article(blocks: Iterable[Block]) -> list[tuple[str, list[Block]]]:
    """Return the preamble, then each article under its number."""
    parts: list[tuple[str, list[Block]]] = [("", [])]
    for block in blocks:
        if begins := isinstance(block, Paragraph) and _ARTICLE.match(block.text):
            parts.append((begins[1], [Paragraph(begins[2])]))
        else:
            parts[-1][1].append(block)
    return parts


def _words(block: Block) -> str:
    """Return a block as plain text: a table's cells with tabs, or a picture's description."""
    if isinstance(block, Table):
        return "\n".join("\t".join(row) for row in (block.heads, *block.rows) if row)
    return block.text if isinstance(block, Paragraph) else block.description


def resolutions(public: PublicData) -> list[DataRecord]:
    return [resolution(public, entry) for entry in public.resolutions]


def promises(public: PublicData) -> Iterator[DataRecord]:
    for promise in public.promises:
        judgement = promise.judgement(public.today)
        yield public.record(promise, _PROMISE) | {
            "outcome": promise.outcome(public.today),
            "days_late": judgement.days_late,
            "verdict": judgement.verdict,
            "reason": judgement.reason,
            "reworded": bool(promise.reworded),
            "tasks": [pick_fields(task, _TASK) for task in promise.tasks],
        }


def petitions(public: PublicData) -> Iterator[DataRecord]:
    standing = statuses_by_key(public.connection, public.petitions)
    for petition in (entry for entry in public.petitions if entry.key in standing):
        answers = [
            pick_fields(statement, "body day notation text") for statement in petition.answers
        ]
        yield (
            public.record(petition, _PETITION)
            | {value: standing[petition.key][value] for value in _STANDING.split()}
            | {"answers": answers}
        )


def feedback(public: PublicData) -> Iterator[DataRecord]:
    for case in public.cases():
        yield pick_fields(case, CASE) | {"url": public.url(f"/feedback/{case.code}")}


def feedback_map(public: PublicData) -> DataRecord:
    """Return the public cases as GeoJSON. One without a position has no geometry."""
    return {"type": "FeatureCollection", "features": list(map(_feature, feedback(public)))}


def _feature(case: DataRecord) -> DataRecord:
    position = case["lon"], case["lat"]
    point = None if None in position else {"type": "Point", "coordinates": position}
    return {"type": "Feature", "id": case["code"], "geometry": point, "properties": case}
