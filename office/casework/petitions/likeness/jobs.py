"""Compares each new or changed petition with the earlier ones, and keeps the pairs to ask about.

They are compared by shared terms (weighted words), and by vectors (a language model's encoding of
their meaning) if a model is installed.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Collection, Iterator
from contextlib import suppress
from datetime import timedelta
from typing import Any, NamedTuple

from sqlalchemy import Connection, Engine, Select, exists, func, select

from db.engine import write
from hub.settings import Settings
from office.casework.petitions.likeness import meaning
from office.casework.petitions.likeness.lineage import UNSENT
from office.casework.petitions.likeness.places import Place, Places, RegisterPlaces
from office.casework.petitions.likeness.rules import Match, likeness
from office.casework.petitions.likeness.suggestions import Suggestion, describe, suggest_for
from office.casework.petitions.likeness.tables import compared, pairs, vectors, verdicts
from office.casework.petitions.likeness.terms import USUAL, Wording, analyze_text
from office.casework.petitions.likeness.vector_store import IS_CURRENT, delete_outdated
from office.casework.petitions.rules import UNCOUNTED
from office.casework.petitions.store import COUNTED
from office.casework.petitions.tables import Petition, petitions
from office.council.places.queries import gazetteer
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    call_in_workspace,
)
from office.kit.council.workspace_sql import in_workspace
from office.kit.jobs import Job, JobKind
from office.text.similarity.process import ModelUnavailable

KEPT = 3  # pairs for one petition
READ = 20  # earlier petitions that are weighed for one
RECALLED = 100  # petitions under one term and place
ENCODED_A_RUN, PAIRED_A_RUN = 2000, 100  # so that other jobs get their turn
_NEW = COUNTED & ~exists().where(
    compared.c.petition == petitions.c.id,
    compared.c.text == petitions.c.text,
    compared.c.place == petitions.c.place,
)


class PetitionText(NamedTuple):
    id: int
    place: Place
    wording: Wording


def sweep(office: Engine) -> None:
    with office.connect() as connection:
        if not (new := set(connection.scalars(select(petitions.c.id).where(_NEW)))):
            return
        places = Places(gazetteer(connection))
        counted = select(*petitions.c["id", "text", "commune", "place"]).where(COUNTED)
        rows = connection.execute(counted.order_by(petitions.c.received, petitions.c.id)).all()
    where = [places.of(row.commune, row.place) for row in rows]
    petition_texts = [
        PetitionText(row.id, at, analyze_text(row.text, at.names))
        for row, at in zip(rows, where, strict=True)
    ]
    results = list(_pairs(petition_texts, new))
    with write(office) as connection:
        # Skip what was changed meanwhile, or an erased text would come back.
        present = select(*petitions.c["id", "text", "place"]).where(petitions.c.id.in_(new))
        read = {(row.id, row.text, row.place) for row in rows}
        seen = [
            {"petition": id, "text": text, "place": place}
            for id, text, place in connection.execute(present)
            if (id, text, place) in read
        ]
        connection.execute(pairs.delete().where(pairs.c.petition.in_(new) | pairs.c.other.in_(new)))
        connection.execute(
            compared.delete().where(compared.c.petition.not_in(select(petitions.c.id)))
        )
        connection.execute(compared.delete().where(compared.c.petition.in_(new)))
        for table, values in ((pairs, results), (compared, seen)):
            if values:
                connection.execute(table.insert(), values)


def _pairs(petition_texts: list[PetitionText], new: Collection[int]) -> Iterator[dict[str, Any]]:
    """Yield the similar pairs that include a new petition.

    All petitions are read in order of arrival, since an import may bring older ones.
    """
    index: dict[tuple[str, str], deque[int]] = defaultdict(lambda: deque(maxlen=RECALLED))
    for at, petition_text in enumerate(petition_texts):
        terms = [key for key, weight in petition_text.wording.weights.items() if weight >= USUAL]
        # Terms are indexed under the petition's place ("" if unknown), under "any", and under
        # "wide" unless the matter is local. A petition without a place searches "any".
        wide = [] if petition_text.wording.local else ["wide"]
        sought = [petition_text.place.key, "", *wide] if petition_text.place.key else ["any"]
        shared_terms: Counter[int] = Counter()
        for key in ((shelf, term) for shelf in sought for term in terms):
            shared_terms.update(index.get(key, ()))
        earlier = [petition_texts[number] for number, _ in shared_terms.most_common(READ)]
        yield from _best(
            petition_text, [text for text in earlier if petition_text.id in new or text.id in new]
        )
        for key in (
            (shelf, term) for shelf in (petition_text.place.key, "any", *wide) for term in terms
        ):
            index[key].append(at)


def _best(petition_text: PetitionText, earlier: list[PetitionText]) -> list[dict[str, Any]]:
    scores = {
        text.id: likeness(
            petition_text.wording,
            text.wording,
            same_place=petition_text.place.may_be(text.place),
        )
        for text in earlier
    }
    best = sorted(filter(scores.get, scores), key=lambda id: (-scores[id], id))[:KEPT]
    return [{"petition": petition_text.id, "other": id, "score": scores[id]} for id in best]


def _open_pairs() -> Select[*tuple[Any, ...]]:
    later, earlier = petitions.alias("later"), petitions.alias("earlier")
    judged = (
        exists().where(verdicts.c.petition == column, verdicts.c.other == other)
        for column, other in ((pairs.c.petition, pairs.c.other), (pairs.c.other, pairs.c.petition))
    )
    # One earlier session is enough to know of; that petition leads on to those before it.
    unplaced = later.c.repeat_of.is_(None) | (
        (later.c.round == earlier.c.round) & (later.c.repeat_of != earlier.c.id)
    )
    return (
        select(pairs.c.petition, pairs.c.other)
        .join(later, later.c.id == pairs.c.petition)
        .join(earlier, earlier.c.id == pairs.c.other)
        .where(later.c.state.not_in(UNCOUNTED), earlier.c.state.not_in(UNCOUNTED), unplaced)
        .where(*(~condition for condition in judged), in_workspace(later))
    )


OPEN_PAIRS = _open_pairs()


def count_open(connection: Connection, most: int | None = None) -> int:
    return connection.scalar(_count_pairs(most)) or 0


@cached_sql
def _count_pairs(most: int | None) -> Select[int]:
    return select(func.count()).select_from(OPEN_PAIRS.limit(most).subquery())


def undecided_twin(connection: Connection, settings: Settings, row: Petition) -> Suggestion | None:
    petition = row.id
    query = OPEN_PAIRS.where((pairs.c.petition == petition) | (pairs.c.other == petition))
    query = query.add_columns(pairs.c.score).order_by(pairs.c.score.desc()).limit(1)
    if not (pair := connection.execute(query).first()):
        if _is_swept(connection, settings, petition):
            return None
        return next(
            (
                suggestion
                for suggestion in suggest_for(connection, settings, row)
                if suggestion.likely
            ),
            None,
        )
    here = Places(gazetteer(connection)).of(row.commune, row.place)
    match = Match(pair.petition + pair.other - petition, pair.score, likely=True)
    return next(iter(describe(connection, row.text, here, [match])), None)


def _is_swept(connection: Connection, settings: Settings, petition: int) -> bool:
    """Return whether the job has compared a petition. A clerk may classify it before that."""
    query = select(petitions.c.id).where(petitions.c.id == petition, ~_NEW)
    if meaning.has_model(settings):
        query = query.join(vectors, IS_CURRENT).where(vectors.c.paired)
    return connection.scalar(query) is not None


def count_new(connection: Connection) -> int:
    return connection.scalar(select(func.count()).select_from(petitions).where(_NEW)) or 0


def sweep_by_meaning(office: Engine, settings: Settings) -> None:
    """Store the vectors of a portion of the new petitions.

    Once all have one, store the likely pairs for a portion of those not yet sent to an agency.
    """
    if meaning.index_missing(office, settings, ENCODED_A_RUN) == ENCODED_A_RUN:
        return
    query = select(petitions, vectors.c.id.label("vector")).join(vectors, IS_CURRENT)
    # `sweep` comes first, because it deletes the pairs of what is new to it.
    query = query.where(COUNTED, ~_NEW, ~vectors.c.paired, petitions.c.state.in_(UNSENT))
    with office.connect() as connection:
        rows = connection.execute(query.order_by(petitions.c.id.desc()).limit(PAIRED_A_RUN)).all()
        places = RegisterPlaces(connection)
    for row in rows:
        here = places.of_text(row.text, row.commune, row.place)
        matches = meaning.search(settings, row.text, here, [row.id], patient=True)
        sure = [match for match in matches if match.likely]
        with write(office) as connection:
            _add_pairs(connection, row.id, sure[:KEPT])
            connection.execute(vectors.update().filter_by(id=row.vector).values(paired=True))


def _add_pairs(connection: Connection, petition: int, matches: list[Match]) -> None:
    for match in matches:
        both = select(petitions.c.id).where(petitions.c.id.in_((petition, match.id)))
        ids = connection.scalars(both.order_by(petitions.c.received, petitions.c.id)).all()
        known = select(pairs.c.id).where(pairs.c.petition.in_(ids), pairs.c.other.in_(ids))
        if len(ids) == 2 and not connection.scalar(known):
            pair = {"other": ids[0], "petition": ids[1], "score": match.score}
            connection.execute(pairs.insert(), pair)


def _sweep(job: Job) -> None:
    """Compare the petitions of both workspaces, by words and then by meaning."""
    delete_outdated(job.office)
    for workspace in (COUNCIL_WORK, DELEGATION_WORK):
        call_in_workspace(workspace, sweep, job.office)
        with suppress(ModelUnavailable):  # a failure is logged, and the next run tries again
            call_in_workspace(workspace, _sweep_by_meaning, job)


def _sweep_by_meaning(job: Job) -> None:
    """Compare by meaning. On a province's server, encoding first needs a job slot."""
    if job.settings.on_province_server and meaning.lacks_vectors(job.office, job.settings):
        job.require_slot()
    sweep_by_meaning(job.office, job.settings)


SWEEP = JobKind("likeness.sweeping", _sweep, every=timedelta(seconds=20))
