"""Compares each new or changed petition with the earlier ones, and keeps the pairs to ask about."""

from __future__ import annotations

from collections import Counter, defaultdict, deque
from datetime import timedelta
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import exists, func, select

from db.engine import write
from office.kit.jobs import Job, JobKind
from office.petitions.likeness.finding import same_place
from office.petitions.likeness.places import Place, Places
from office.petitions.likeness.rules import likeness
from office.petitions.likeness.tables import compared, pairs, verdicts
from office.petitions.likeness.wording import USUAL, Wording, wording
from office.petitions.records import COUNTED
from office.petitions.rules import UNCOUNTED
from office.petitions.tables import petitions
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from sqlalchemy import Connection, Engine, Row, Select

KEPT = 3  # pairs for one petition
READ = 20  # earlier petitions that are weighed for one
RECALLED = 100  # petitions under one term and place
_NEW = COUNTED & ~exists().where(
    compared.c.petition == petitions.c.id,
    compared.c.text == petitions.c.text,
    compared.c.place == petitions.c.place,
)


class Said(NamedTuple):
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
    said = [
        Said(row.id, at, wording(row.text, at.names)) for row, at in zip(rows, where, strict=True)
    ]
    found = list(_pairs(said, new))
    seen = [{"petition": it.id, "text": it.text, "place": it.place} for it in rows if it.id in new]
    with write(office) as connection:
        connection.execute(pairs.delete().where(pairs.c.petition.in_(new) | pairs.c.other.in_(new)))
        connection.execute(
            compared.delete().where(compared.c.petition.not_in(select(petitions.c.id)))
        )
        connection.execute(compared.delete().where(compared.c.petition.in_(new)))
        for table, values in ((pairs, found), (compared, seen)):
            if values:
                connection.execute(table.insert(), values)


def _pairs(said: list[Said], new: Collection[int]) -> Iterator[dict[str, Any]]:
    """Go through all in order of arrival: an import may bring what is older than the rest."""
    index: dict[tuple[str, str], deque[int]] = defaultdict(lambda: deque(maxlen=RECALLED))
    for at, one in enumerate(said):
        terms = [key for key, weight in one.wording.weights.items() if weight >= USUAL]
        wide = [] if one.wording.local else ["wide"]
        sought = [one.place.key, "", *wide] if one.place.key else ["any"]
        met: Counter[int] = Counter()
        for key in ((shelf, term) for shelf in sought for term in terms):
            met.update(index.get(key, ()))
        earlier = [said[number] for number, _ in met.most_common(READ)]
        yield from _best(one, [it for it in earlier if one.id in new or it.id in new])
        for key in ((shelf, term) for shelf in (one.place.key, "any", *wide) for term in terms):
            index[key].append(at)


def _best(one: Said, earlier: list[Said]) -> list[dict[str, Any]]:
    scores = {
        it.id: likeness(one.wording, it.wording, same_place=same_place(one.place, it.place))
        for it in earlier
    }
    best = sorted(filter(scores.get, scores), key=lambda id: (-scores[id], id))[:KEPT]
    return [{"petition": one.id, "other": id, "score": scores[id]} for id in best]


def _open_pairs() -> Select[Any]:
    later, earlier = petitions.alias("later"), petitions.alias("earlier")
    judged = (
        exists().where(verdicts.c.petition == one, verdicts.c.other == other)
        for one, other in ((pairs.c.petition, pairs.c.other), (pairs.c.other, pairs.c.petition))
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
        .where(*(~one for one in judged))
    )


OPEN_PAIRS = _open_pairs()


def count_open(connection: Connection, most: int | None = None) -> int:
    return (
        connection.scalar(select(func.count()).select_from(OPEN_PAIRS.limit(most).subquery())) or 0
    )


def undecided_twin(connection: Connection, petition: int) -> Row[Any] | None:
    """Return the `id` and `code` of the likest petition that nobody has compared with this one."""
    own = OPEN_PAIRS.where((pairs.c.petition == petition) | (pairs.c.other == petition))
    pair = connection.execute(own.order_by(pairs.c.score.desc()).limit(1)).first()
    twin = select(*petitions.c["id", "code"])
    return connection.execute(twin.filter_by(id=sum(pair) - petition)).first() if pair else None


def count_new(connection: Connection) -> int:
    return connection.scalar(select(func.count()).select_from(petitions).where(_NEW)) or 0


def _sweep(job: Job) -> None:
    sweep(job.office)


SWEEP = JobKind("likeness.sweeping", _sweep, every=timedelta(seconds=20))
