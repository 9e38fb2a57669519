"""Lists acts and search results as dictionaries, for the command line to print."""

from datetime import date
from typing import Any

from sqlalchemy import Engine, select

from hub.catalogue import terminal_language, text
from hub.clock import localtime, machine_time
from hub.settings import Settings
from office.decisions.library.acts import Act, load_acts, status_key
from office.decisions.library.indexing import LISTED, index_missing
from office.decisions.library.search.labels import provision_label
from office.decisions.library.search.passages import search_passages
from office.decisions.library.search.provisions import rank_provisions
from office.decisions.library.tables import passages
from office.decisions.record.life.rules import BASED_ON
from office.decisions.record.resolutions.effect import Relation
from office.text.similarity.questions import read_question

_NAMES = {"unchecked": "not checked", "annulled": "repealed", "annuls": "repeals"}


def list_acts(office: Engine, settings: Settings) -> list[dict[str, Any]]:
    """Return every issued act with what it does to others, the oldest first."""
    index_missing(office)
    with office.connect() as connection:
        keys = connection.scalars(select(passages.c.act).where(LISTED).distinct()).all()
        acts = load_acts(connection, keys, _today()).values()
    return [
        {
            **_describe(act, act.status),
            "kind": act.kind,
            "date": act.day,
            "effective": act.effective,
            "relations": [_relation(made) for made in act.made if made.kind != BASED_ON],
            "url": settings.public_origins[0] + act.path,
        }
        for act in sorted(acts, key=lambda act: (act.day or date.max, act.number, act.file_name))
    ]


def list_passages(office: Engine, settings: Settings, raw_query: str) -> list[dict[str, Any]]:
    question = read_question(raw_query)
    with office.connect() as connection:
        found = search_passages(connection, question, LISTED, settings, patient=True)
        ranked = rank_provisions(connection, found, _today())
    return [
        {
            **_describe(result.act, result.status),
            "status_label": provision_label(terminal_language(), result),
            "article": result.passage.article,
            "text": result.passage.text,
            "snippet": question.snippet(result.quote),
            "close": result.passage.close,
            "url": f"{settings.public_origins[0]}{result.act.path}#{result.passage.anchor}",
        }
        for result in ranked
    ]


def _describe(act: Act, status: str) -> dict[str, Any]:
    return {
        "key": act.key,
        "file": act.file_name,
        "number": act.number,
        "title": act.title,
        "issuer": act.issuer,
        "status": _NAMES.get(status, status.replace("_", " ")),
        "status_label": text(terminal_language(), status_key(status)),
    }


def _relation(relation: Relation) -> dict[str, Any]:
    return {
        "kind": _NAMES.get(relation.kind, relation.kind),
        "kind_label": text(terminal_language(), f"resolutions.kind_{relation.kind}"),
        "number": relation.label,
        "part": relation.part,
        "confirmed": not relation.proposed,
    }


def _today() -> date:
    return localtime(machine_time()).date()
