"""A clerk chooses what of a session is public, reads it through, and publishes exactly that.

It is first prepared, so that only the clerk sees it.
"""

from collections.abc import Iterator
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.kinds import ItemStage
from hub.meeting.sitting.terms import distinct_names
from hub.meeting.votes.effective_results import results_of
from hub.web.requests import PageRequest
from hub.web.users import known_outlines
from office.kit.changes import change
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.jobs import enqueue
from office.kit.jobs.display import describe
from office.kit.jobs.queue import latest_job
from office.kit.jobs.tables import ACTIVE, jobs
from office.kit.rendering import render
from office.planning.convening.queries import agenda_of
from office.planning.convening.rules import AgendaEntry
from office.public.publishing import editions
from office.public.publishing.editions import EditionHead
from office.public.publishing.kinds import Kind, Offer
from office.public.publishing.panel import about, hour_of
from office.public.publishing.personal_passages import passages_on
from office.public.publishing.sessions.choices import (
    Choice,
    OfferedVersion,
    on_offer,
    proposed_choice,
    signed_resolutions,
    withheld_for_reasons,
)
from office.public.publishing.sessions.file_notes import file_notes
from office.public.publishing.sessions.jobs import PREPARE, PrepareArgs, page_of
from office.public.publishing.sessions.meeting_papers import issued_papers
from office.public.publishing.sessions.public import SESSIONS, Session, session
from office.public.publishing.sessions.resolutions import (
    count_unpublished,
    publish_resolutions,
    ticked_resolutions,
)
from office.public.publishing.sessions.tables import choices
from office.public.publishing.sessions.takedown import dependent_editions, release_session
from office.public.publishing.sessions.today import behind
from office.public.publishing.views import take_down
from office.sessions.documents.redaction.remarks import still_hides
from office.sessions.documents.rules import State
from office.sessions.session.access import SessionContext, accessible_sessions, get_session
from office.text.privacy.detection import require_confirmation


def choose(request: PageRequest) -> Response:
    context = get_session(request)
    papers: dict[str, list[OfferedVersion]] = {}
    for version in on_offer(request.db, context.number):
        papers.setdefault(version.item, []).append(version)
    lines = _agenda_lines(request.db, context)
    values = _page_values(request, context)
    issued = issued_papers(request.db, context.number)
    values["unshared"] = [paper for paper in issued if paper.copy != State.ISSUED]
    values["withheld"] = withheld_for_reasons(request.db, context.number)
    values["has_preview"] = bool(_prepared(request.db, context))
    return render(request, "publishing/choose.html", papers=papers, lines=lines, **values)


def _proposed(connection: Connection, context: SessionContext) -> Choice:
    return proposed_choice(connection, context.number, of_a_body=bool(context.meeting.host))


def _chosen(connection: Connection, request: PageRequest, context: SessionContext) -> Choice:
    """Return the choice that the form has sent.

    An item that the form did not show is left out, as one that was not ticked.
    """
    if "proposed" in request.form:  # as if the form were sent unchanged
        choice = _proposed(connection, context)
        shown = {line.item for line in _agenda_lines(connection, context) if not line.secret}
        return replace(choice, without=choice.without | (set(context.meeting.agenda) - shown))
    disclosed = frozenset(map(parse_id, request.form_lists.get("closed_document", ())))
    documents = disclosed.union(map(parse_id, request.form_lists.get("document", ())))
    return Choice(
        documents=documents,
        disclosed=disclosed,
        declined=signed_resolutions(connection, context.number) - documents,
        without=frozenset(context.meeting.agenda) - set(request.form_lists.get("item", ())),
        names="names" in request.form,
        sound="sound" in request.form,
        unchecked="unchecked" in request.form,
        minutes="minutes" in request.form,
    )


def prepare(request: PageRequest) -> Response:
    """Queue the job that prepares the chosen edition, in place of any earlier one."""
    context = get_session(request)
    with write(request.site.office) as connection:
        choice = _chosen(connection, request, context)
        earlier = latest_job(connection, PREPARE, session=context.number)
        if earlier and earlier.state in ACTIVE:  # it loses its lease, and so keeps nothing
            connection.execute(jobs.delete().filter_by(id=earlier.id))
        editions.remove(connection, editions.prepared(SESSIONS, str(context.number)))
        args = PrepareArgs(context.number, choice)
        enqueue(connection, PREPARE, args, owner=request.session.person)
    return request.redirect(f"{page_of(context.number)}/preview")


def preview(request: PageRequest, error: UserError | None = None) -> Response:
    """Show the prepared edition and what it would take off, or the job that still makes it."""
    context = get_session(request)
    ready = editions.opened(request.db, _prepared(request.db, context), Session)
    job = latest_job(request.db, PREPARE, session=context.number)
    values = _page_values(request, context)
    public = session(request.db, context.number, request.now)
    if ready:
        ticked = ticked_resolutions(request.db, ready[0].content, request.now)
        values["resolutions"] = ticked
        values["passages"] = _passages(request.db, context, ready[0].content)
        values["unticked"] = count_unpublished(request.db, context.number, besides=ticked)
    if public and ready:
        new = ready[0].content
        along = (
            (f"outcomes.{row.kind}", row.title)
            for row in dependent_editions(request.db, public, new)
        )
        # An annulment changes what the public reads, but not the edition's digest.
        shown = replace(public, version=new.version, published=new.published)
        values["is_public"] = shown == new
        values["left_out"] = [*_left_out(public, new, request.user.language), *along]
    making = describe(request, job) if job and job.state != "done" and not ready else None
    values |= {"ready": ready[0] if ready else None, "making": making, "refusal": error}
    return render(request, "publishing/preview.html", **values)


def publish(request: PageRequest) -> Response:
    """Publish the prepared edition that the clerk has read, with its ticked resolutions."""
    context = get_session(request)
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            head, edition = _as_seen(tx.connection, request, context)
            passages = _passages(tx.connection, context, edition).values()
            require_confirmation([text for found in passages for text in found], request.form)
            shows_at = hour_of(request)
            publish_resolutions(tx, edition, shows_at)
            release_session(tx, head, edition, shows_at)
    except UserError as error:
        return preview(request, error)
    return request.redirect(page_of(context.number))


def withdraw(request: PageRequest) -> Response:
    """Take a session off the portal.

    A body's own secretary needs no role on the council for this.
    """
    context = get_session(request)
    take_down(request, SESSIONS, str(context.number))
    return request.redirect(page_of(context.number))


def meeting_access(request: PageRequest, subject: str) -> dict[str, object]:
    """Return whether a body's meeting is public, for its page. `subject` is like `session:12`."""
    number = parse_id(subject.removeprefix("session:"))
    public = bool(editions.versions(request.db, SESSIONS, str(number), request.now))
    return {"public": public}


def _as_seen(
    connection: Connection, request: PageRequest, context: SessionContext
) -> tuple[EditionHead, Session]:
    """Return the prepared edition if it is the one that was read, and all of it still holds."""
    heads = _prepared(connection, context)
    if not heads or heads[0].digest != request.form.get("seen"):
        raise UserError("publishing.preview_gone")
    edition = editions.opened(connection, heads, Session)[0].content
    papers = on_offer(connection, context.number)
    disclosed = {document.id for document in edition.documents if document.disclosed}
    if disclosed and "disclose" not in request.form:
        raise UserError("publishing.closed_unconfirmed")
    papers = [paper for paper in papers if paper.id in disclosed or not paper.is_closed]
    offered = {paper.id: paper.file for paper in papers if not still_hides(paper.remarks)}
    closed = {line.item for line in _agenda_lines(connection, context) if line.secret}
    outdated = [
        *(
            document.title
            for document in edition.documents
            if offered.get(document.id) != document.file
        ),
        *(vote.title for vote in edition.votes if not results_of(context.meeting).counts(vote.id)),
        *(item.title for item in edition.agenda if item.id in closed),
    ]
    if outdated:
        raise UserError("publishing.outdated", title=outdated[0])
    return heads[0], edition


def _passages(
    connection: Connection, context: SessionContext, edition: Session
) -> dict[int, dict[str, int]]:
    """Return by document the passages that may give a private person's data, with their pages."""
    flagged = dict(_proposed(connection, context).flagged)
    wanted = flagged.keys() & {document.id for document in edition.documents}
    papers = on_offer(connection, context.number) if wanted else []
    return {
        paper.id: passages_on(connection, paper.rendition, flagged[paper.id])
        for paper in papers
        if paper.id in wanted
    }


def _agenda_lines(connection: Connection, context: SessionContext) -> tuple[AgendaEntry, ...]:
    """Return the agenda with its dropped items too: they may have been debated and voted on."""
    items = {
        id: replace(item, stage=ItemStage.FINISHED) if item.stage is ItemStage.DROPPED else item
        for id, item in context.meeting.items.items()
    }
    return agenda_of(connection, context.number, replace(context.meeting, items=items))


def _left_out(public: Session, new: Session, language: str) -> Iterator[tuple[str, str]]:
    """Name what the public version has and the new one lacks, each after the key of its kind."""
    if any(vote.names for vote in public.votes) and not any(vote.names for vote in new.votes):
        yield "publishing.part_votes", text(language, "publishing.with_names")
    had_sound = any(speech.clip for speech in public.speeches)
    if had_sound and not any(speech.clip for speech in new.speeches):
        yield "publishing.part_speeches", text(language, "publishing.with_sound")
    had_text = {speech.id for speech in public.speeches if speech.text}
    if any(speech.id in had_text and not speech.text for speech in new.speeches):
        yield "publishing.part_speeches", text(language, "publishing.with_unchecked")
    if public.minutes and not new.minutes:
        yield "publishing.part_documents", text(language, "publishing.with_minutes")
    for item in public.agenda:
        if item.id not in new.item_by_id:
            yield "publishing.part_agenda", f"{item.place}. {item.title}"
    for paper in public.documents:
        if paper.id not in new.document_ids:
            yield "publishing.part_documents", " · ".join(filter(None, (paper.number, paper.title)))


def _prepared(connection: Connection, context: SessionContext) -> list[EditionHead]:
    """Return the session's prepared edition, without content, as a list of one or none."""
    condition = editions.prepared(SESSIONS, str(context.number))
    return fetch_all(connection, EditionHead, editions.HEADS.where(condition))


def _page_values(request: PageRequest, context: SessionContext) -> dict[str, Any]:
    public = session(request.db, context.number, request.now)
    annulled = [context.meeting.votes[id].title for id in public.annulled] if public else []
    offer = _offer(
        context.number, context.meeting.session.name, is_behind=bool(public and public.is_behind)
    )
    choices_shown = {
        "held": context,
        "choice": _proposed(request.db, context),
        "annulled": annulled,
    }
    choices_shown["notes"] = file_notes(request.db, on_offer(request.db, context.number))
    values = choices_shown | about(request, KIND, offer)
    if context.meeting.host:
        values |= {"address": offer.page, "of_a_body": True}
    return values


def _offer(number: int, name: str, *, is_behind: bool) -> Offer:
    path, page = f"/sessions/{number}", page_of(number)
    return Offer(key=str(number), title=name, path=path, page=page, behind=is_behind)


def _offers(request: PageRequest) -> Iterator[Offer]:
    outlines = known_outlines(request.site, request.user)
    late = behind(request.db, request.now)
    prepared = set(request.db.scalars(select(choices.c.session)))
    names = distinct_names(outlines)
    for number in sorted(accessible_sessions(request, outlines), reverse=True):
        if outlines[number].host and number not in prepared:
            continue  # a body starts from its meeting's page
        yield _offer(number, names[number], is_behind=number in late)


KIND = Kind(SESSIONS, "publishing.sessions", _offers)
