"""The pile of like petitions, one pair, and the split of one petition."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once
from office.kit.rendering import show
from office.kit.rights import actor_of, may, require
from office.kit.today import Todo
from office.kit.written import id_in
from office.petitions import records
from office.petitions.likeness import acts, lineage
from office.petitions.likeness.comparing import comparison
from office.petitions.likeness.rules import MOST_PARTS, proposed_parts
from office.petitions.likeness.sweeping import OPEN_PAIRS, count_new, count_open
from office.petitions.likeness.tables import pairs
from office.petitions.rights import KEEP, READ

if TYPE_CHECKING:
    from collections.abc import Iterator

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PILE = f"{records.PATH}/duplicates"
PAIR = records.PATH + "/{id}/compare/{other}"
SPLIT = records.PATH + "/{id}/split"
MANY = 100  # where today's page stops counting


def pile(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        total, new = count_open(connection), count_new(connection)
        at = id_in(ask.query.get("skip", "")) % (total or 1)
        ordered = OPEN_PAIRS.order_by(pairs.c.score.desc(), pairs.c.id)
        first = connection.execute(ordered.offset(at).limit(1)).first()
        pair = first and comparison(connection, *first)
    place = {"at": at, "total": total, "new": new, "action": f"{PILE}?skip={at}"}
    return _show(ask, "likeness/pair.html", refusal, pair=pair, keeps=True, **place)


def judge_in_pile(ask: Ask) -> Response:
    try:
        done = _judge(ask)
    except Refused as refusal:
        return pile(ask, refusal)
    return ask.go(f"{PILE}?skip={id_in(ask.query.get('skip', ''))}&{done}")


def compare(ask: Ask, refusal: Refused | None = None) -> Response:
    one, other = id_in(ask.path["id"]), id_in(ask.path["other"])
    if one == other:
        raise Refused("likeness.itself")
    with ask.site.office.connect() as connection:
        pair = comparison(connection, one, other)
    for row in (pair.one, pair.other):
        require(actor_of(ask), READ, row)
    own = {"keeps": may(actor_of(ask), KEEP, pair.one), "action": ask.here.path, "start": one}
    return _show(ask, "likeness/pair.html", refusal, pair=pair, total=0, new=0, **own)


def judge_pair(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        require(actor_of(ask), KEEP, records.read(connection, id_in(ask.path["id"])))
    try:
        return ask.go(f"{ask.here.path}?{_judge(ask)}")
    except Refused as refusal:
        return compare(ask, refusal)


def _judge(ask: Ask) -> str:
    if "undo" in ask.form:
        acts.undo(ask)
        return "did=undone"
    one, other = (id_in(ask.form.get(name, "")) for name in ("one", "other"))
    did = act_once(ask, lambda c: acts.judge(c, one, other, ask.form.get("act", "")))
    return f"did={did}&done={act_key(ask)}"


def splitting(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        row = require(actor_of(ask), KEEP, records.read(connection, id_in(ask.path["id"])))
        family = lineage.family(connection, row["id"])
        rejoins = lineage.may_rejoin(connection, family.parts)
    texts = ask.ticked.get("part") or proposed_parts(row["text"])
    more = "more" in ask.form or not ask.form
    texts = [*texts, *[""] * (more or len(texts) < 2)][:MOST_PARTS]
    own = {"row": row, "family": family, "rejoins": rejoins, "free": lineage.is_free(row)}
    return _show(ask, "likeness/split.html", refusal, texts=texts, most=MOST_PARTS, **own)


def split(ask: Ask) -> Response:
    petition = id_in(ask.path["id"])

    def work(c: Change) -> str:
        require(actor_of(ask), KEEP, records.read(c.connection, petition))
        if "rejoin" in ask.form:
            return acts.rejoin(c, petition)
        texts = (" ".join(part.replace("\0", "").split()) for part in ask.ticked.get("part", ()))
        lineage.split(c, petition, list(filter(None, texts)))
        return "split"

    if "more" in ask.form:
        return splitting(ask)
    try:
        if "undo" in ask.form:
            acts.undo(ask)
            return ask.go(f"{ask.here.path}?did=undone")
        return ask.go(f"{ask.here.path}?did={act_once(ask, work)}&done={act_key(ask)}")
    except Refused as refusal:
        return splitting(ask, refusal)


def _show(ask: Ask, template: str, refusal: Refused | None, **values: object) -> Response:
    did = ask.query.get("did", "")
    done = {"did": did if did in acts.DONE else "", "done": ask.query.get("done", "")}
    return show(ask, template, 400 if refusal else 200, refusal=refusal, **done, **values)


def today(ask: Ask) -> Iterator[Todo]:
    if not ask.here.may(KEEP.allowed):
        return
    with ask.site.office.connect() as connection:
        count = count_open(connection, MANY)
    if count:
        language, said = ask.here.language, f"{MANY - 1}+" if count == MANY else count
        title = text(language, "likeness.todo", count=said)
        yield Todo(title=title, path=PILE, act=text(language, "likeness.todo_act"))
