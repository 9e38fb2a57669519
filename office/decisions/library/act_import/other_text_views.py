"""Shows another text under a known number beside the act's own, and takes the clerk's choice."""

from collections.abc import Sequence

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.decisions.library.act_import.queue_views import PATH
from office.decisions.library.acts import load_acts
from office.decisions.library.other_texts import OtherText, load_other_text, prepare_choice
from office.decisions.library.permissions import KEEP
from office.decisions.library.tables import WAITING, other_texts
from office.decisions.library.texts import load_paragraphs
from office.kit.changes import change
from office.kit.files.content import send_file
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.shortcuts import or_404, truthy_or_404
from office.kit.subjects import Subject
from office.sessions.documents.compare.breaks import Paragraph
from office.sessions.documents.compare.clauses import Clause, clauses_of
from office.sessions.documents.compare.rules import Fate, compare
from office.sessions.documents.compare.table import describe_fate, label

CHOICES = ("keep", "take", "both")


def index(request: PageRequest) -> Response:
    return _render(request)


def choose(request: PageRequest) -> Response:
    choice = request.form.get("act", "")
    truthy_or_404(choice in CHOICES)
    try:
        action = prepare_choice(request.db, _load_as_seen(request.db, request), choice)
        with change(request.site.office, request.acting_user, request.now) as tx:
            tx.request = request
            other = _load_as_seen(tx.connection, request)
            action(tx, other)
    except UserError as error:
        return _render(request, error)
    return request.redirect(f"{PATH}/texts/{other.id}?saved={choice}")


def original(request: PageRequest) -> Response:
    other = load_other_text(request.db, parse_id(request.path["id"]))
    return send_file(request, or_404(other.file), other.file_name)


def section(request: PageRequest, subject: str) -> dict[str, object] | None:
    """Load the notes about other texts for an act's page, or return None if there are none.

    Every reader learns of a text that waits. Only those who may edit the library see the decided
    ones.
    """
    key, may_keep = Subject.parse(subject).key, request.user.may(KEEP.allowed)
    query = select(*other_texts.c["id", "state", "file_name"]).order_by(other_texts.c.id)
    query = query.where((other_texts.c.act == key) | (other_texts.c.separate == key))
    rows = [row for row in request.db.execute(query) if may_keep or row.state == WAITING]
    return {"rows": rows, "path": PATH, "may_keep": may_keep} if rows else None


def _load_as_seen(connection: Connection, request: PageRequest) -> OtherText:
    """Return the other text, or refuse if either text has changed since the page showed it."""
    other = load_other_text(connection, parse_id(request.path["id"]))
    if request.form.get("seen") != _version(other, load_paragraphs(connection, other.act)):
        raise UserError("act_import.other_changed")
    return other


def _version(other: OtherText, current: Sequence[str]) -> str:
    """Return a fingerprint of both texts, so that a form sent twice does not undo itself."""
    return fingerprint_of([other.state, other.text_digest, list(current)])


def _clauses(paragraphs: Sequence[str]) -> list[Clause]:
    return clauses_of([Paragraph(1, text) for text in paragraphs if text.strip()])


def _render(request: PageRequest, refusal: UserError | None = None) -> Response:
    """Render the comparison, with one page of the clauses that differ."""
    other = load_other_text(request.db, parse_id(request.path["id"]))
    act = or_404(load_acts(request.db, [other.act], request.today).get(other.act))
    current = load_paragraphs(request.db, other.act)
    lines = compare(_clauses(current), _clauses(other.paragraphs))
    differences = [line for line in lines if line.fate != Fate.SAME]
    paginator = Paginator(request, len(differences), path=f"{PATH}/texts/{other.id}")
    language, saved = request.user.language, request.query.get("saved")
    return render(
        request,
        "act_import/other_text.html",
        refusal=refusal,
        path=PATH,
        act=act,
        other=other,
        read=other.facts or other.read(),
        seen=_version(other, current),
        saved=saved if saved in CHOICES and not refusal else None,
        count=len(differences),
        lines=paginator.slice(differences),
        paginator=paginator,
        label=lambda clause: label(language, clause),
        fate_told=lambda line: describe_fate(language, line),
    )
