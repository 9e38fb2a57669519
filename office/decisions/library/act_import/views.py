"""The page that imports acts and lists them for review, and its reminder on the Today page."""

from collections.abc import Iterator, Mapping, Sequence

from sqlalchemy import func, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.vote_signal import should_wait_for_vote
from hub.web.requests import PageRequest
from office.decisions.library.act_import import review
from office.decisions.library.act_import.queue_views import PATH, count_files, load_progress
from office.decisions.library.act_import.tables import FAILED, FAILED_EARLIER, WAITING
from office.decisions.library.doubts import load_questioned
from office.decisions.library.review import load_passages, load_relations
from office.decisions.record.life.tables import entered
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.rights.groups import OFFICE
from office.kit.today import Todo
from office.sessions.documents.intake.archives import JUNK


def index(request: PageRequest) -> Response:
    """Show the import's progress and the review list.

    An open page polls with `?since=`, the version of the list that it shows. The list is then not
    loaded.
    """
    return _render(request, parse_id(request.query.get("saved", "")))


def decide(request: PageRequest) -> Response:
    """Save the review list, and confirm or remove what is ticked.

    A wrong row is shown again with its error, and holds up no other.
    """
    action = request.form.get("act")
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            count = review.remove_ticked(tx, request) if action == "remove" else 0
            acts, invalid = review.save_acts(tx, request, confirm=action == "confirm")
            relations, errors = (
                review.save_relations(tx, request) if action == "confirm" else (0, {})
            )
            count += acts + relations
            if action == "clear":
                count += review.confirm_clear(tx, request)
    except UserError as error:
        return _render(request, 0, error)
    if invalid or errors:
        return _render(request, count, UserError("act_import.some_wrong"), invalid, errors)
    if action != "clear" and not {"acts", "own", "relations"} & request.form.keys():
        return _render(request, count, UserError("act_import.none_ticked"))
    return request.redirect(f"{PATH}?saved={count}&page={parse_id(request.query.get('page', ''))}")


def _render(
    request: PageRequest,
    saved: int,
    refusal: UserError | None = None,
    acts: Sequence[review.DoubtfulAct] = (),
    errors: Mapping[int, UserError] | None = None,
) -> Response:
    """Render the import page. If `acts` or `errors` are given, it lists only those."""
    progress = load_progress(request.db)
    progress["voting"] = should_wait_for_vote(request.site.auth.settings.data_dir)
    pending = review.count_pending(request.db)
    newest = request.db.scalar(select(func.max(entered.c.id))) or 0
    relation_ids = list(errors or ())
    paginator, texts, own = None, [], []
    if not (acts or errors or "since" in request.query):
        paginator = Paginator(request, sum(pending) - pending.clear, path=PATH)
        texts = review.load_waiting(request.db, paginator)
        own = review.load_own(request.db, pending, paginator)
        act_ids, relation_ids = review.page_ids(request.db, pending, paginator)
        acts = review.load_doubtful(request.db, request, act_ids)
    relations = load_relations(request.db, relation_ids) if relation_ids else []
    passages = load_passages(request.db, relation_ids)
    questioned = load_questioned(request.db, relations)
    version = "-".join(map(str, (newest, *pending)))
    return render(
        request,
        "act_import/import.html",
        refusal=refusal,
        path=PATH,
        junk=JUNK,
        progress=progress,
        pending=pending,
        newest=newest,
        list_version=version,
        since=request.query.get("since", version),
        saved=saved,
        texts=texts,
        own=own,
        acts=acts,
        relations=relations,
        passages=passages,
        questioned=questioned,
        errors=errors or {},
        sent=request.form_lists,
        paginator=paginator,
    )


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield the office's to-do while files wait or have failed, or anything needs review."""
    if not request.user.roles & OFFICE:
        return
    pending = review.count_pending(request.db)
    files = count_files(request.db)
    counts = {
        "acts": pending.doubtful + pending.clear + pending.own,
        "relations": pending.relations,
        "differs": pending.texts,
        "waiting": files[WAITING],
        "failed": files[FAILED] + files[FAILED_EARLIER],
    }
    language = request.user.language
    details = [
        text(language, f"act_import.count_{name}", count=count)
        for name, count in counts.items()
        if count
    ]
    if details:
        title, act = text(language, "act_import.todo"), text(language, "act_import.todo_act")
        yield Todo(title=title, path=PATH, act=act, detail=" · ".join(details))
