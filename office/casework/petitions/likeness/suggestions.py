"""The similar petitions that a person is shown, each with its reason and its earlier answer.

A match is a petition's id with a score for its likeness to a text.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.settings import Settings
from office.casework.petitions import store
from office.casework.petitions.likeness import lineage, meaning
from office.casework.petitions.likeness.places import Place, Places, place_named_in
from office.casework.petitions.likeness.reasons import Reason, reason_for
from office.casework.petitions.likeness.rules import Match
from office.casework.petitions.likeness.search import similar_at
from office.casework.petitions.likeness.tables import verdicts
from office.casework.petitions.tables import Petition, PetitionAnswer, answers, petitions
from office.council.places.queries import gazetteer
from office.kit.database.records import fetch_all
from office.text.similarity.process import ModelUnavailable


class Suggestion(NamedTuple):
    row: Petition
    score: float
    likely: bool  # sure enough to interrupt somebody
    reason: Reason
    answer: PetitionAnswer | None

    @property
    def is_vague(self) -> bool:
        return not (self.likely or self.reason.topic)


def suggest(
    connection: Connection,
    settings: Settings,
    text: str,
    commune: int | None = None,
    place: str = "",
    *,
    without: Sequence[int] = (),
    patient: bool = False,
) -> list[Suggestion]:
    """Return the best matches by meaning, or by words if no model answers.

    They come from the whole workspace, so show them only to those who may read all its petitions.
    """
    if commune or place:
        here = Places(gazetteer(connection)).of(commune, place)
    else:
        here = place_named_in(connection, text)
    try:
        matches = meaning.search(settings, text, here, without, patient=patient)
    except ModelUnavailable:
        by_words = similar_at(connection, text, here, without)
        matches = [Match(found.row.id, found.score, likely=True) for found in by_words]
    return describe(connection, text, here, matches)


def suggest_for(connection: Connection, settings: Settings, row: Petition) -> list[Suggestion]:
    id = row.id
    judged = select(verdicts.c.petition + verdicts.c.other - id).where(
        (verdicts.c.petition == id) | (verdicts.c.other == id)
    )
    without = [id, row.repeat_of or id, *connection.scalars(judged)]
    return suggest(connection, settings, row.text, row.commune, row.place, without=without)


def describe(
    connection: Connection, text: str, here: Place, matches: Sequence[Match]
) -> list[Suggestion]:
    matched = petitions.c.id.in_([match.id for match in matches])
    rows = {row.id: row for row in store.list_petitions(connection, store.COUNTED, matched)}
    answered = earlier_answers(connection, rows.values())
    return [
        Suggestion(
            row,
            match.score,
            match.likely,
            reason_for(text, row.text, here.names),
            answered[match.id],
        )
        for match in matches
        if (row := rows.get(match.id))
    ]


def earlier_answers(
    connection: Connection, rows: Iterable[Petition]
) -> dict[int, PetitionAnswer | None]:
    """Return by id the last answer to each petition, or else to one that it repeats.

    Drafts and returned answers are left out.
    """
    chains = {
        row.id: [
            petition.merged_into or petition.id
            for petition in (row, *reversed(lineage.earlier_ones(connection, row)))
        ]
        for row in rows
    }
    given = select(answers).where(
        answers.c.state.in_(("sent", "accepted")),
        answers.c.petition.in_({id for chain in chains.values() for id in chain}),
    )
    ordered = fetch_all(connection, PetitionAnswer, given.order_by(answers.c.id))
    last = {answer.petition: answer for answer in ordered}
    return {id: next(filter(None, map(last.get, chain)), None) for id, chain in chains.items()}
