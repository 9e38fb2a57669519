"""Shows an agenda item's brief on tablets, in a delegate's "My work" pages and to the clerk."""

from functools import partial
from typing import NamedTuple
from urllib.parse import urlencode

from sqlalchemy import select
from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.errors import NotFound, UserError
from hub.meeting.kinds import ItemStage
from hub.web.requests import PageRequest
from office.casework.petitions.tables import petitions
from office.home.item_briefs import operations
from office.home.item_briefs.booklet import printout
from office.home.item_briefs.briefs import load_brief, open_places
from office.home.item_briefs.shapes import Brief, PartName
from office.home.item_briefs.tables import links
from office.home.my_work.briefing.content import describe_petitions
from office.kit.changes import Change, change
from office.kit.council.profile import module_on
from office.kit.download import download, make_file
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.responses import compressed_json, json_errors
from office.kit.shortcuts import or_404
from office.kit.tabular.cells import tidy
from office.oversight.ledger.tables import promises
from office.sessions.documents.access import KEEPERS, MEMBERS, reader_of
from office.sessions.documents.dossiers.paths import item_path, list_path
from office.sessions.documents.shelf.lists import shelf_of
from office.sessions.session.access import SessionContext, get_session, known_meeting
from office.text.official.files import MAKERS

MOST_PROMISES = 300  # that the clerk can choose from, the latest first


class AgendaEntry(NamedTuple):
    id: str
    number: int
    title: str


@json_errors
def for_tablet(request: PageRequest) -> Response:
    wanted = request.query.get("language", "")
    language = wanted if wanted in LANGUAGES else request.user.language
    return compressed_json(request, load_brief(request, request.query.get("item", ""), language))


def for_delegate(request: PageRequest) -> Response:
    """List a meeting's items, or show the brief of `?item=` with its documents."""
    context = get_session(request)
    agenda = _agenda(request, context)
    if "item" not in request.query:
        return render(request, "item_briefs/agenda.html", held=context, agenda=agenda)
    # An open page redraws itself, so an item that is withheld must still answer, with nothing.
    gone = AgendaEntry("", 0, text(request.user.language, "item_briefs.title"))
    line = next((line for line in agenda if line.id == request.query["item"]), gone)
    documents = shelf_of(request.db, reader_of(request), context.number)["documents"]
    brief = load_brief(request, line.id, request.user.language)
    return render(
        request, "item_briefs/own.html", held=context, item=line, brief=brief, documents=documents
    )


def preview(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = get_session(request)
    if "item" not in request.query:
        return request.redirect(list_path(context.number))
    line = _agenda_entry(request, context, request.query["item"])
    brief = load_brief(request, line.id, request.user.language, preview=True)
    promise = promises.c
    recent = select(promise.id, promise.session, promise.body, promise.text).order_by(
        promise.day.desc(), promise.id
    )
    linked = select(links.c.id, petitions.c.code, promise.body, promise.text).select_from(
        links.outerjoin(petitions, petitions.c.id == links.c.petition).outerjoin(
            promises, promise.id == links.c.promise
        )
    )
    here = (links.c.session == context.number) & (links.c.item == line.id)
    known = promise.session.is_(None) | promise.session.not_in(request.user.hidden_meetings())
    is_open = bool(open_places(request.db, reader_of(request), line.id))
    own_links = request.db.execute(linked.where(here, known).order_by(links.c.id)).all()
    choices = request.db.execute(recent.where(known).limit(MOST_PROMISES)).all()
    return render(
        request,
        "item_briefs/preview.html",
        held=context,
        item=line,
        dossier=item_path(context.number, line.id),
        brief=brief,
        is_open=is_open,
        may_link=is_open and context.meeting.host is None,
        links=own_links,
        promises=choices if module_on("supervision") else [],
        has_petitions=module_on("petitions"),
        fingerprint_of=fingerprint_of,
        longest=operations.LONGEST_ANSWER,
        typed=request.form,
        refusal=refusal,
    )


def edit(request: PageRequest) -> Response:
    context = get_session(request)
    item = _agenda_entry(request, context, request.query.get("item", "")).id
    brief = load_brief(request, item, request.user.language, preview=True)
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            if not open_places(tx.connection, reader_of(request), item):
                raise UserError("item_briefs.withheld")
            _apply(tx, request, context, brief)
    except UserError as error:
        return preview(request, error)
    anchor = f"line-{request.form['line']}" if "line" in request.form else "links"
    return request.redirect(f"{request.user.path}?{urlencode({'item': item})}#{anchor}")


def _apply(tx: Change, request: PageRequest, context: SessionContext, brief: Brief) -> None:
    form, place = request.form, (context.number, brief.item)
    act = form.get("act", "")
    if act in ("hide", "show", "answer"):
        parts = (part for part in brief.parts if act != "answer" or part.name is PartName.APPRAISAL)
        lines = (line for part in parts for line in part.lines)
        line = next((line for line in lines if line.key == form.get("line")), None)
        if line is None or (act == "answer" and context.meeting.host):
            raise UserError("item_briefs.line_gone")
        if act == "answer":
            operations.save_answer(tx, line, tidy(form.get("answer", "")), form.get("seen", ""))
        else:
            operations.set_hidden(tx, *place, line.key, hidden=act == "hide")
    elif context.meeting.host:  # a body's organizers need not be allowed to read petitions
        raise NotFound
    elif act == "petition":
        code = tidy(form.get("code", ""))
        petition = operations.link_petition(tx, *place, code)
        if not describe_petitions(tx.connection, request.today, {petition}, request.user.language):
            raise UserError("item_briefs.petition_unsent", code=code)
    elif act == "promise":
        operations.link_promise(tx, *place, form.get("promise", ""))
    else:
        operations.unlink(tx, *place, parse_id(form.get("link", "")))


def _agenda_entry(request: PageRequest, context: SessionContext, item: str) -> AgendaEntry:
    """Return an item's number and title, or raise NotFound if it is not on the agenda."""
    meeting = known_meeting(request, context.number, context.meeting)
    or_404(item if item in meeting.agenda else None)
    return AgendaEntry(item, meeting.agenda.index(item) + 1, meeting.items[item].title)


def _agenda(request: PageRequest, context: SessionContext) -> list[AgendaEntry]:
    reader, meeting = reader_of(request), known_meeting(request, context.number, context.meeting)
    closed = reader.closed_in(context.number)
    documents = shelf_of(request.db, reader, context.number)["documents"]
    filled = {document["item"] for document in documents}
    if context.roles & (MEMBERS | KEEPERS):
        linked = select(links.c.item).filter_by(session=context.number)
        filled.update(request.db.scalars(linked))
    return [
        AgendaEntry(item, number, meeting.items[item].title)
        for number, item in enumerate(meeting.agenda, 1)
        if item in filled
        and item not in closed.on_paper
        and item not in closed.items
        and meeting.items[item].stage is not ItemStage.DROPPED
    ]


def booklet(request: PageRequest, *, for_all: bool = False) -> Response:
    """Send the briefs of all items as one PDF, the user's own or one to hand out."""
    context, language = get_session(request), request.user.language
    brief_of = partial(load_brief, request, language=language, for_all=for_all)
    briefs = {
        f"{text(language, 'words.item', number=line.number)}. {line.title}": brief
        for line in _agenda(request, context)
        if (brief := brief_of(line.id)).parts or brief.preparing
    }
    if any(brief.preparing for brief in briefs.values()):
        raise UserError("item_briefs.booklet_preparing")
    if not briefs:
        raise UserError("item_briefs.booklet_empty")
    document = printout(request, context.meeting.session.name, briefs)
    return download(request, make_file(MAKERS["pdf"], document), "diem-chinh.pdf")


def handout(request: PageRequest) -> Response:
    return booklet(request, for_all=True)
