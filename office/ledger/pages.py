"""The picture of all threads, one thread, and the pile of proposed links."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.today import Todo
from office.kit.written import id_in
from office.ledger import acts
from office.ledger.articles import OPEN
from office.ledger.hearing import HEAR
from office.ledger.linking import WAITING, Link, count_waiting, ends_of
from office.ledger.listing import HAVING, SIZE, Wanted, listed
from office.ledger.rules import STEPS, Thread, Work, marks
from office.ledger.sides import sides_of
from office.ledger.tables import proposals, questions
from office.ledger.thread import threads
from office.petitions.rights import EVALUATE, KEEP, LEADERS, OFFICE
from office.record.resolutions.tables import resolutions
from office.tasks import records
from office.tasks.rights import DECIDE

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.ledger.rules import Record

PATH = "/office/ledger"
THREAD, LINKS = f"{PATH}/thread", f"{PATH}/links"
NAMED = ("petition", "question", "promise", "resolution")
KEPT = (*NAMED, "session", "field", "order", "view", "from", "skip", "having")
CHOICES = 200  # of questions or resolutions in a menu, the newest first


def picture(ask: Ask, refusal: Refused | None = None) -> Response:
    query = _query(ask)
    session, start = (id_in(query.get(name, "")) for name in ("session", "from"))
    newest = query.get("order") == "newest"
    having = query["having"] if query.get("having") in HAVING else ""
    wanted = Wanted(session, query.get("field", ""), newest, start, _knows_forms(ask), having)
    with ask.site.office.connect() as connection:
        found = listed(connection, wanted)
        waiting = count_waiting(connection) if ask.here.may(KEEP.allowed) else 0
    outlines = sorted(ask.site.sessions.outlines().items(), reverse=True)
    sessions = [(number, one.session.name) for number, one in outlines]
    own = {"listed": found, "wanted": wanted, "size": SIZE, "sessions": sessions}
    return _show(
        ask, "ledger/picture.html", refusal, found.threads, waiting=waiting, narrows=HAVING, **own
    )


def one_thread(ask: Ask, refusal: Refused | None = None) -> Response:
    query = _query(ask)
    with ask.site.office.connect() as connection:
        found = threads(
            connection,
            petition=id_in(query.get("petition", "")),
            question=query.get("question", ""),
            promise=query.get("promise", ""),
            resolution=id_in(query.get("resolution", "")),
            unheard=_knows_forms(ask),
        )
        newest = OPEN.order_by(None).order_by(resolutions.c.id.desc()).limit(CHOICES)
        asked = select(questions).order_by(questions.c.day.desc(), questions.c.id).limit(CHOICES)
        keeps = ask.here.may(KEEP.allowed)
        menus = [connection.execute(it).all() if keeps else [] for it in (newest, asked)]
        sides = sides_of(connection, found) | {"hears": ask.here.may(HEAR.allowed)}
    own = {"keeps": keeps, "resolutions": menus[0], "questions": menus[1], "typed": ask.form}
    return _show(ask, "ledger/thread.html", refusal, found, **own, **sides)


def pile(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        total = count_waiting(connection)
        at = id_in(ask.query.get("skip", "")) % (total or 1)
        ordered = WAITING.order_by(proposals.c.score.desc(), proposals.c.id)
        first = connection.execute(ordered.offset(at).limit(1)).first()
        ends = first and ends_of(connection, Link(*first))
    return _show(ask, "ledger/links.html", refusal, [], ends=ends, at=at, total=total)


def acting(page: Callable[[Ask, Refused], Response]) -> Callable[[Ask], Response]:
    """Return the handler of a page's forms, which leads back to that page."""

    def act(ask: Ask) -> Response:
        try:
            return ask.go(_address(ask, **acts.act(ask)))
        except Refused as refusal:
            return page(ask, refusal)

    return act


def _knows_forms(ask: Ask) -> bool:
    return ask.here.may(OFFICE | LEADERS)


def _query(ask: Ask) -> dict[str, str]:
    return {name: ask.query[name].replace("\0", "")[:200] for name in KEPT if name in ask.query}


def _address(ask: Ask, **changes: object) -> str:
    query = urlencode({name: value for name, value in (_query(ask) | changes).items() if value})
    return f"{ask.here.path}?{query}".removesuffix("?")


def _path_of(thread: Thread) -> str:
    if thread.question or thread.promises:
        return f"{THREAD}?{urlencode({'question' if thread.question else 'promise': thread.key})}"
    return f"{THREAD}?petition={thread.counted[0].id}"


def _dispute(ask: Ask, found: list[Thread]) -> Record | None:
    """Return the first petition here that this visitor can give back."""
    actor, disputed = actor_of(ask), (row for one in found for row in one.disputed)
    return next((row for row in disputed if may(actor, EVALUATE, row._mapping)), None)


def _disputed_task(ask: Ask, found: list[Thread]) -> Work | None:
    """Return the first task here that voters deny and this visitor can open again."""
    actor, disputed = actor_of(ask), (it for one in found for it in one.tasks if it.disputed)
    with ask.site.office.connect() as connection:
        own = (it for it in disputed if may(actor, DECIDE, records.read(connection, it.id)))
        return next(own, None)


def _show(
    ask: Ask, template: str, refusal: Refused | None, found: list[Thread], **values: object
) -> Response:
    today, did = hall_time(ask.now).date(), ask.query.get("did", "")
    values |= {"did": did if did in acts.DONE else "", "done": ask.query.get("done", "")}
    values |= {"today": today, "steps": STEPS, "marks": partial(marks, today=today)}
    values |= {"address": partial(_address, ask), "path_of": _path_of, "asked": _query(ask)}
    values |= {"threads": found, "refusal": refusal}
    values["dispute"] = _dispute(ask, found) or _disputed_task(ask, found)
    return show(ask, template, 400 if refusal else 200, **values)


def today(ask: Ask) -> Iterator[Todo]:
    if not ask.here.may(KEEP.allowed):
        return
    with ask.site.office.connect() as connection:
        count = count_waiting(connection)
    if count:
        title = text(ask.here.language, "ledger.todo", count=count)
        yield Todo(title=title, path=LINKS, act=text(ask.here.language, "ledger.look"))
