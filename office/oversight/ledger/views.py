"""The pages for the overview of all threads, for one thread, and for the proposed links."""

from collections.abc import Callable, Iterator
from functools import partial
from urllib.parse import urlencode

from sqlalchemy import select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.petitions.permissions import EVALUATE, KEEP, READ
from office.casework.tasks import store
from office.casework.tasks.permissions import decides
from office.decisions.record.resolutions.articles import OPEN, SubmittedResolution
from office.decisions.record.resolutions.tables import resolutions
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.rights.groups import LEADERS, OFFICE
from office.kit.today import Todo
from office.oversight.ledger import operations
from office.oversight.ledger.lists import HAVING, SIZE, ThreadFilter, list_threads
from office.oversight.ledger.rules import STEPS, Thread, ThreadPetition, Verdict, Work, marks
from office.oversight.ledger.sides import sides_of
from office.oversight.ledger.suggestions import WAITING, Link, count_waiting, ends_of
from office.oversight.ledger.supervisions import list_supervisions
from office.oversight.ledger.tables import AskedQuestion, proposals, questions
from office.oversight.ledger.thread import threads
from office.oversight.ledger.verdicts import describe, session_names, verdict_counts
from office.oversight.ledger.voter_feedback import HEAR

PATH = "/office/ledger"
THREAD, LINKS = f"{PATH}/thread", f"{PATH}/links"
NAMED = ("petition", "question", "promise", "resolution")
KEPT = (*NAMED, "session", "field", "order", "view", "page", "skip", "having", "verdict")
CHOICES = 200  # of questions or resolutions in a menu, the newest first


def overview(request: PageRequest, error: UserError | None = None) -> Response:
    """Show the filtered threads, and on the first unfiltered page the supervisions too."""
    query = _query(request)
    session = parse_id(query.get("session", ""))
    newest = query.get("order") == "newest"
    having = query["having"] if query.get("having") in HAVING else ""
    verdict = query["verdict"] if query.get("verdict") in tuple(Verdict) else ""
    wanted = ThreadFilter(
        session, query.get("field", ""), newest, _may_see_unheard(request), having, verdict
    )
    thread_list = list_threads(request, wanted)
    waiting = count_waiting(request.db) if request.user.may(KEEP.allowed) else 0
    narrowed = session or wanted.field or having or thread_list.paginator.offset
    supervisions = [] if narrowed else list_supervisions(request.db, limit=SIZE)
    sessions = sorted(session_names(request).items(), reverse=True)
    context = {"listed": thread_list, "wanted": wanted, "sessions": sessions}
    return _render_page(
        request,
        "ledger/picture.html",
        error,
        thread_list.threads,
        waiting=waiting,
        narrows=HAVING,
        supervisions=supervisions,
        **context,
    )


def thread_page(request: PageRequest, error: UserError | None = None) -> Response:
    query = _query(request)
    results = threads(
        request.db,
        petition=parse_id(query.get("petition", "")),
        question=query.get("question", ""),
        promise=query.get("promise", ""),
        resolution=parse_id(query.get("resolution", "")),
        unheard=_may_see_unheard(request),
    )
    newest = OPEN.order_by(None).order_by(resolutions.c.id.desc()).limit(CHOICES)
    asked = select(questions).order_by(questions.c.day.desc(), questions.c.id).limit(CHOICES)
    keeps = request.user.may(KEEP.allowed)
    menus = {
        "resolutions": fetch_all(request.db, SubmittedResolution, newest) if keeps else [],
        "questions": fetch_all(request.db, AskedQuestion, asked) if keeps else [],
    }
    sides = sides_of(request.db, results) | {"hears": request.user.may(HEAR.allowed)}
    context = {"keeps": keeps, "typed": request.form, **menus}
    return _render_page(request, "ledger/thread.html", error, results, **context, **sides)


def proposals_page(request: PageRequest, error: UserError | None = None) -> Response:
    """Show the likeliest proposed link, after those that the user has skipped."""
    total = count_waiting(request.db)
    at = parse_id(request.query.get("skip", "")) % (total or 1)
    ordered = WAITING.order_by(proposals.c.score.desc(), proposals.c.id)
    first = request.db.execute(ordered.offset(at).limit(1)).first()
    ends = first and ends_of(request.db, Link(*first))
    return _render_page(request, "ledger/links.html", error, [], ends=ends, at=at, total=total)


def form_handler(
    page: Callable[[PageRequest, UserError], Response],
) -> Callable[[PageRequest], Response]:
    def act(request: PageRequest) -> Response:
        try:
            return request.redirect(_address(request, **operations.act(request)))
        except UserError as error:
            return page(request, error)

    return act


def _may_see_unheard(request: PageRequest) -> bool:
    """Return whether the user may know of question forms that were not asked in the hall."""
    return request.user.may(OFFICE | LEADERS)


def _query(request: PageRequest) -> dict[str, str]:
    """Return the query parameters that the pages pass on, cleaned and cut short."""
    return {
        name: request.query[name].replace("\0", "")[:200] for name in KEPT if name in request.query
    }


def _address(request: PageRequest, **changes: object) -> str:
    """Return this page's URL with some query parameters changed. Empty ones are dropped."""
    query = urlencode({name: value for name, value in (_query(request) | changes).items() if value})
    return f"{request.user.path}?{query}".removesuffix("?")


def _path_of(thread: Thread) -> str:
    if thread.question or thread.promises:
        return f"{THREAD}?{urlencode({'question' if thread.question else 'promise': thread.key})}"
    return f"{THREAD}?petition={thread.counted[0].id}"


def _dispute(request: PageRequest, results: list[Thread]) -> ThreadPetition | None:
    """Return the first disputed petition whose answer the user may send back, or None."""
    actor, disputed = actor_of(request), (row for thread in results for row in thread.disputed)
    return next((row for row in disputed if may(actor, EVALUATE, row)), None)


def _disputed_task(request: PageRequest, results: list[Thread]) -> Work | None:
    """Return the first task here that voters deny and this visitor can open again."""
    actor, disputed = (
        actor_of(request),
        (work for thread in results for work in thread.tasks if work.disputed),
    )
    works = (
        work
        for work in disputed
        if decides(request.db, actor, store.get_task(request.db, work.id), request.today)
    )
    return next(works, None)


def _render_page(
    request: PageRequest,
    template: str,
    refusal: UserError | None,
    results: list[Thread],
    **values: object,
) -> Response:
    """Render a template with the threads, the shared helpers and the first dispute."""
    today, did = localtime(request.now).date(), request.query.get("did", "")
    values |= {"did": did if did in operations.DONE else "", "done": request.query.get("done", "")}
    values |= {"today": today, "steps": STEPS, "marks": partial(marks, today=today)}
    values |= {"address": partial(_address, request), "path_of": _path_of, "asked": _query(request)}
    values |= {"threads": results, "refusal": refusal, "describe": describe}
    values["dispute"] = _dispute(request, results) or _disputed_task(request, results)
    return render(request, template, **values)


def today(request: PageRequest) -> Iterator[Todo]:
    yield from _proposed_links(request)
    yield from _promises_not_kept(request)


def _promises_not_kept(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for broken promises. It is marked as waiting, since bodies owe them."""
    if not request.user.may(READ.allowed):
        return
    count = verdict_counts(request.db, request.today)[Verdict.NOT_KEPT]
    if count:
        yield Todo(
            title=text(request.user.language, "ledger.todo_not_kept", count=count),
            path=f"{PATH}?verdict={Verdict.NOT_KEPT}",
            act=text(request.user.language, "ledger.show"),
            waiting=True,
        )


def _proposed_links(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do if proposed links wait for a decision."""
    if not request.user.may(KEEP.allowed):
        return
    count = count_waiting(request.db)
    if count:
        title = text(request.user.language, "ledger.todo", count=count)
        yield Todo(title=title, path=LINKS, act=text(request.user.language, "ledger.look"))
