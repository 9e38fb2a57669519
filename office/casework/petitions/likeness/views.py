"""The pages for the queue of similar petitions, for one pair, and for splitting a petition."""

from collections.abc import Iterator

from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.likeness import lineage, operations
from office.casework.petitions.likeness.comparison import compare_petitions
from office.casework.petitions.likeness.jobs import OPEN_PAIRS, count_new, count_open
from office.casework.petitions.likeness.rules import MOST_PARTS, proposed_parts
from office.casework.petitions.likeness.tables import pairs
from office.casework.petitions.permissions import KEEP, READ
from office.casework.petitions.personal_data import require_checked, unchecked
from office.kit.acts import run_idempotent, submission_key
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of, may, require
from office.kit.today import Todo

PILE = f"{store.PATH}/duplicates"
PAIR = store.PATH + "/{id}/compare/{other}"
SPLIT = store.PATH + "/{id}/split"
MANY = 100  # where today's page stops counting


def queue_page(request: PageRequest, error: UserError | None = None) -> Response:
    total, new = count_open(request.db), count_new(request.db)
    at = parse_id(request.query.get("skip", "")) % (total or 1)
    ordered = OPEN_PAIRS.order_by(pairs.c.score.desc(), pairs.c.id)
    first = request.db.execute(ordered.offset(at).limit(1)).first()
    pair = first and compare_petitions(request.db, *first)
    place = {"at": at, "total": total, "new": new, "action": f"{PILE}?skip={at}"}
    return _render_page(request, "likeness/pair.html", error, pair=pair, keeps=True, **place)


def judge_in_queue(request: PageRequest) -> Response:
    try:
        done = _judge(request)
    except UserError as error:
        return queue_page(request, error)
    return request.redirect(f"{PILE}?skip={parse_id(request.query.get('skip', ''))}&{done}")


def compare(request: PageRequest, error: UserError | None = None) -> Response:
    first, other = parse_id(request.path["id"]), parse_id(request.path["other"])
    if first == other:
        raise UserError("likeness.itself")
    pair = compare_petitions(request.db, first, other)
    for row in (pair.one, pair.other):
        require(actor_of(request), READ, row)
    context = {
        "keeps": may(actor_of(request), KEEP, pair.one),
        "action": request.user.path,
        "start": first,
    }
    return _render_page(request, "likeness/pair.html", error, pair=pair, total=0, new=0, **context)


def judge_pair(request: PageRequest) -> Response:
    store.get_petition(request.db, request, KEEP)
    try:
        return request.redirect(f"{request.user.path}?{_judge(request)}")
    except UserError as error:
        return compare(request, error)


def _judge(request: PageRequest) -> str:
    """Apply or undo the form's decision. Return the query string that reports it."""
    if "undo" in request.form:
        operations.undo(request)
        return "did=undone"
    first, other = (parse_id(request.form.get(name, "")) for name in ("one", "other"))
    did = run_idempotent(
        request, lambda tx: operations.judge(tx, first, other, request.form.get("act", ""))
    )
    return f"did={did}&done={submission_key(request)}"


def split_page(request: PageRequest, error: UserError | None = None) -> Response:
    row = store.get_petition(request.db, request, KEEP)
    family = lineage.family(request.db, row.id)
    rejoins = lineage.may_rejoin(request.db, family.parts)
    texts = request.form_lists.get("part") or proposed_parts(row.text)
    more = "more" in request.form or not request.form
    texts = [*texts, *[""] * (more or len(texts) < 2)][:MOST_PARTS]
    context = {"row": row, "family": family, "rejoins": rejoins, "free": lineage.is_free(row)}
    context["flagged"] = unchecked(_typed_parts(request), row.text)
    return _render_page(
        request, "likeness/split.html", error, texts=texts, most=MOST_PARTS, **context
    )


def split(request: PageRequest) -> Response:
    petition = parse_id(request.path["id"])

    def work(tx: Change) -> str:
        row = require(actor_of(request), KEEP, store.load_petition(tx.connection, petition))
        if "rejoin" in request.form:
            return operations.rejoin(tx, petition)
        texts = _typed_parts(request)
        require_checked(texts, request.form, row.text)
        lineage.split(tx, petition, texts)
        return "split"

    if "more" in request.form:
        return split_page(request)
    try:
        if "undo" in request.form:
            operations.undo(request)
            return request.redirect(f"{request.user.path}?did=undone")
        outcome = run_idempotent(request, work)
        return request.redirect(f"{request.user.path}?did={outcome}&done={submission_key(request)}")
    except UserError as error:
        return split_page(request, error)


def _typed_parts(request: PageRequest) -> list[str]:
    typed = request.form_lists.get("part", ())
    return [*filter(None, (" ".join(part.replace("\0", "").split()) for part in typed))]


def _render_page(
    request: PageRequest, template: str, refusal: UserError | None, **values: object
) -> Response:
    did = request.query.get("did", "")
    done = {"did": did if did in operations.DONE else "", "done": request.query.get("done", "")}
    return render(request, template, refusal=refusal, **done, **values)


def today(request: PageRequest) -> Iterator[Todo]:
    if not request.user.may(KEEP.allowed):
        return
    count = count_open(request.db, MANY)
    if count:
        language, shown = request.user.language, f"{MANY - 1}+" if count == MANY else count
        title = text(language, "likeness.todo", count=shown)
        yield Todo(title=title, path=PILE, act=text(language, "likeness.todo_act"))
