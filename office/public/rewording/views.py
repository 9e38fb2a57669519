"""The list of texts that may give a name away, and the page that rewords one.

Only a clerk with the permit to see denouncers may use these pages.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from sqlalchemy import ColumnElement, Connection, func, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.letters.identity import Identities
from office.casework.letters.permissions import has_permit
from office.kit.changes import Change, change
from office.kit.council.workspace import COUNCIL_WORK
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.paging import paginate
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.kit.tabular.cells import tidy
from office.kit.today import Todo
from office.kit.workspaces import serves_delegation
from office.public.rewording import operations, store
from office.public.rewording.sources import SOURCES, read_text
from office.public.rewording.store import OPEN, PATH, RewordingEntry
from office.public.rewording.tables import Kind, entries, searches
from office.text.privacy.gaps import telling_spans
from office.text.privacy.redaction import doubtful_spans, mask_writer

LONGEST_TEXT = 20_000


def today(request: PageRequest) -> Iterator[Todo]:
    if not has_permit(request.db, request.session.person):
        return
    count = request.db.scalar(select(func.count()).where(_visible(request)))
    if count:
        language = request.user.language
        title = text(language, "rewording.todo", count=count)
        yield Todo(title=title, path=PATH, act=text(language, "letters.open_list"))


def index(request: PageRequest) -> Response:
    if not has_permit(request.db, request.session.person):
        return render(request, "rewording/list.html", permitted=False)
    query = select(entries).where(_visible(request)).order_by(entries.c.id)
    rows, paginator = paginate(request.db, request, query)
    is_searched = request.db.scalar(select(searches.c.id)) is not None
    values = {"rows": rows, "paginator": paginator, "is_searched": is_searched}
    return render(request, "rewording/list.html", permitted=True, **values)


def page(request: PageRequest) -> Response:
    """Show a text. For a protected writer that is a look, which needs a reason and is logged."""
    entry = _get_entry(request.db, request)
    identities = Identities(request.db, request.site.auth.settings)
    is_protected = bool(entry.writer and identities.one(entry.writer).protected)
    if is_protected and not request.form:
        return render(request, "rewording/text.html", entry=entry, refusal=None)
    try:
        reason = _look(request, entry) if is_protected else ""
    except UserError as error:
        return render(request, "rewording/text.html", 400, entry=entry, refusal=error)
    if "act" not in request.form:
        return _show(request, entry, reason)
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            _act(request, tx, _get_entry(tx.connection, request))
    except UserError as error:
        return _show(request, entry, reason, error)
    return request.redirect(PATH)


def _visible(request: PageRequest) -> ColumnElement[bool]:
    """Return the SQL condition for the open entries of the visitor's workspaces."""
    own = entries.c.owner_workspace == COUNCIL_WORK
    return OPEN if serves_delegation(request) else OPEN & own


def _get_entry(connection: Connection, request: PageRequest) -> RewordingEntry:
    """Return the entry that the path names.

    The permit is checked first, so that nobody else learns which entries exist.
    """
    if not has_permit(connection, request.session.person):
        raise UserError("letters.no_permit")
    found = store.load(connection, _visible(request), entries.c.id == parse_id(request.path["id"]))
    return or_404(next(iter(found), None))


def _look(request: PageRequest, entry: RewordingEntry) -> str:
    """Log a look, and return its reason without the writer."""
    reason = request.form.get("reason", "")
    with change(request.site.office, request.acting_user, request.now) as tx:
        identities = Identities(tx.connection, request.site.auth.settings)
        writer = identities.open(tx, or_404(entry.writer), "rewording", reason)
    return mask_writer(writer, reason, protected=True)


def _act(request: PageRequest, tx: Change, entry: RewordingEntry) -> None:
    """Keep or reword an entry's text as the form says, unless the text has changed meanwhile."""
    words = read_text(tx.connection, entry.source, entry.row_id, entry.field)
    if request.form.get("seen") != fingerprint_of(words):
        raise UserError("data.stale")
    is_editable = entry.source in SOURCES
    if request.form["act"] == "keep" and not (is_editable and entry.withheld):
        operations.settle(tx, entry)
    elif is_editable:
        typed = "\n".join(map(tidy, request.form.get("text", "").splitlines())).strip()
        if len(typed) > LONGEST_TEXT:
            raise UserError("rewording.too_long", most=LONGEST_TEXT)
        operations.reword(tx, request.site.auth.settings, entry, typed)


def _show(
    request: PageRequest, entry: RewordingEntry, reason: str, refusal: UserError | None = None
) -> Response:
    settings = request.site.auth.settings
    words = read_text(request.db, entry.source, entry.row_id, entry.field)
    if entry.kind is Kind.DOUBT:
        writer = Identities(request.db, settings).contact(or_404(entry.writer))
        spans = doubtful_spans(writer, words)
    else:
        spans = telling_spans(words)
    values = {
        "fragments": _fragments(words, spans),
        "withheld": store.withheld_sentences(settings, entry),
        "typed": request.form.get("text", words),
        "seen": fingerprint_of(words),
        "is_editable": entry.source in SOURCES,
        "reason": reason,
    }
    status = 400 if refusal else 200
    return render(request, "rewording/text.html", status, entry=entry, refusal=refusal, **values)


def _fragments(words: str, spans: Sequence[tuple[int, int]]) -> list[str]:
    """Split a text so that every second fragment is one of the spans."""
    cuts = [0, *(edge for span in spans for edge in span), len(words)]
    return [words[start:end] for start, end in pairwise(cuts)]
