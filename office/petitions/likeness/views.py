"""The pile of like petitions, one pair, and the split of one petition."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.errors import UserError
from office.kit.acts import run_idempotent, submission_key
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of, may, require
from office.kit.today import Todo
from office.petitions import store
from office.petitions.likeness import lineage, operations
from office.petitions.likeness.comparison import comparison
from office.petitions.likeness.jobs import OPEN_PAIRS, count_new, count_open
from office.petitions.likeness.rules import MOST_PARTS, proposed_parts
from office.petitions.likeness.tables import pairs
from office.petitions.permissions import KEEP, READ

if TYPE_CHECKING:
    from collections.abc import Iterator

    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

PILE = f"{store.PATH}/duplicates"
PAIR = store.PATH + "/{id}/compare/{other}"
SPLIT = store.PATH + "/{id}/split"
MANY = 100  # where today's page stops counting


def pile(request: PageRequest, error: UserError | None = None) -> Response:
    with request.site.office.connect() as connection:
        total, new = count_open(connection), count_new(connection)
        at = parse_id(request.query.get("skip", "")) % (total or 1)
        ordered = OPEN_PAIRS.order_by(pairs.c.score.desc(), pairs.c.id)
        first = connection.execute(ordered.offset(at).limit(1)).first()
        pair = first and comparison(connection, *first)
    place = {"at": at, "total": total, "new": new, "action": f"{PILE}?skip={at}"}
    return _render_page(request, "likeness/pair.html", error, pair=pair, keeps=True, **place)


def judge_in_pile(request: PageRequest) -> Response:
    try:
        done = _judge(request)
    except UserError as error:
        return pile(request, error)
    return request.redirect(f"{PILE}?skip={parse_id(request.query.get('skip', ''))}&{done}")


def compare(request: PageRequest, error: UserError | None = None) -> Response:
    one, other = parse_id(request.path["id"]), parse_id(request.path["other"])
    if one == other:
        raise UserError("likeness.itself")
    with request.site.office.connect() as connection:
        pair = comparison(connection, one, other)
    for row in (pair.one, pair.other):
        require(actor_of(request), READ, row)
    own = {
        "keeps": may(actor_of(request), KEEP, pair.one),
        "action": request.user.path,
        "start": one,
    }
    return _render_page(request, "likeness/pair.html", error, pair=pair, total=0, new=0, **own)


def judge_pair(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        require(actor_of(request), KEEP, store.read(connection, parse_id(request.path["id"])))
    try:
        return request.redirect(f"{request.user.path}?{_judge(request)}")
    except UserError as error:
        return compare(request, error)


def _judge(request: PageRequest) -> str:
    if "undo" in request.form:
        operations.undo(request)
        return "did=undone"
    one, other = (parse_id(request.form.get(name, "")) for name in ("one", "other"))
    did = run_idempotent(
        request, lambda tx: operations.judge(tx, one, other, request.form.get("act", ""))
    )
    return f"did={did}&done={submission_key(request)}"


def splitting(request: PageRequest, error: UserError | None = None) -> Response:
    with request.site.office.connect() as connection:
        row = require(actor_of(request), KEEP, store.read(connection, parse_id(request.path["id"])))
        family = lineage.family(connection, row["id"])
        rejoins = lineage.may_rejoin(connection, family.parts)
    texts = request.form_lists.get("part") or proposed_parts(row["text"])
    more = "more" in request.form or not request.form
    texts = [*texts, *[""] * (more or len(texts) < 2)][:MOST_PARTS]
    own = {"row": row, "family": family, "rejoins": rejoins, "free": lineage.is_free(row)}
    return _render_page(request, "likeness/split.html", error, texts=texts, most=MOST_PARTS, **own)


def split(request: PageRequest) -> Response:
    petition = parse_id(request.path["id"])

    def work(tx: Change) -> str:
        require(actor_of(request), KEEP, store.read(tx.connection, petition))
        if "rejoin" in request.form:
            return operations.rejoin(tx, petition)
        texts = (
            " ".join(part.replace("\0", "").split()) for part in request.form_lists.get("part", ())
        )
        lineage.split(tx, petition, list(filter(None, texts)))
        return "split"

    if "more" in request.form:
        return splitting(request)
    try:
        if "undo" in request.form:
            operations.undo(request)
            return request.redirect(f"{request.user.path}?did=undone")
        outcome = run_idempotent(request, work)
        return request.redirect(f"{request.user.path}?did={outcome}&done={submission_key(request)}")
    except UserError as error:
        return splitting(request, error)


def _render_page(
    request: PageRequest, template: str, refusal: UserError | None, **values: object
) -> Response:
    did = request.query.get("did", "")
    done = {"did": did if did in operations.DONE else "", "done": request.query.get("done", "")}
    return render(request, template, refusal=refusal, **done, **values)


def today(request: PageRequest) -> Iterator[Todo]:
    if not request.user.may(KEEP.allowed):
        return
    with request.site.office.connect() as connection:
        count = count_open(connection, MANY)
    if count:
        language, said = request.user.language, f"{MANY - 1}+" if count == MANY else count
        title = text(language, "likeness.todo", count=said)
        yield Todo(title=title, path=PILE, act=text(language, "likeness.todo_act"))
