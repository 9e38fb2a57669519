"""A clerk chooses what of a session is public, reads it through, and publishes exactly that."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import to_builtins
from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from hub.catalogue import text
from hub.meeting.base import Refused
from hub.meeting.kinds import ItemStage
from office.convening.records import agenda_of
from office.documents.redaction.remarks import still_hides
from office.kit.changes import change
from office.kit.jobs import enqueue
from office.kit.jobs.tables import ACTIVE, jobs
from office.kit.jobs.telling import describe
from office.kit.rendering import show
from office.kit.written import id_in
from office.publishing import editions
from office.publishing.kinds import Kind, Offer
from office.publishing.pages import about, hour_of
from office.publishing.sessions.choosing import Choice, choice_of, on_offer
from office.publishing.sessions.file_notes import file_notes
from office.publishing.sessions.making import PREPARE, page_of
from office.publishing.sessions.public import SESSIONS, Session, session
from office.publishing.sessions.taking_off import going_along, release_session
from office.publishing.sessions.today import behind
from office.session.visiting import held, may_enter

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.convening.rules import Line
    from office.session.visiting import Held


def choose(ask: Ask) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        papers: dict[str, list[Row[Any]]] = {}
        for one in on_offer(connection, found.number):
            papers.setdefault(one.item, []).append(one)
        lines = _lines(connection, found)
        values = _values(connection, ask, found)
        values["has_preview"] = bool(_prepared(connection, found))
    return show(ask, "publishing/choose.html", papers=papers, lines=lines, **values)


def prepare(ask: Ask) -> Response:
    """An item that the form did not show is left out, as one that was not ticked."""
    found = held(ask)
    choice = Choice(
        documents=frozenset(map(id_in, ask.ticked.get("document", ()))),
        without=frozenset(found.meeting.agenda) - set(ask.ticked.get("item", ())),
        names="names" in ask.form,
        sound="sound" in ask.form,
        unchecked="unchecked" in ask.form,
        minutes="minutes" in ask.form,
    )
    with write(ask.site.office) as connection:
        earlier = _job(connection, found)
        if earlier and earlier.state in ACTIVE:  # it loses its lease, and so keeps nothing
            connection.execute(jobs.delete().filter_by(id=earlier.id))
        editions.remove(connection, editions.prepared(SESSIONS, str(found.number)))
        args = {"session": found.number, "choice": to_builtins(choice)}
        enqueue(connection, PREPARE, args, owner=ask.session.person)
    return ask.go(f"{page_of(found.number)}/preview")


def preview(ask: Ask, refusal: Refused | None = None) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        ready = editions.opened(connection, _prepared(connection, found), Session)
        job, values = _job(connection, found), _values(connection, ask, found)
        public = session(connection, found.number, ask.now)
        if public and ready:
            new = ready[0].content
            along = (
                (f"outcomes.{it.kind}", it.title) for it in going_along(connection, public, new)
            )
            values["left_out"] = [*_left_out(public, new, ask.here.language), *along]
    making = describe(ask, job) if job and job.state != "done" and not ready else None
    values |= {"ready": ready[0] if ready else None, "making": making, "refusal": refusal}
    return show(ask, "publishing/preview.html", 400 if refusal else 200, **values)


def publish(ask: Ask) -> Response:
    found = held(ask)
    try:
        with change(ask.site.office, ask.by, ask.now) as c:
            release_session(c, *_as_seen(c.connection, ask, found), hour_of(ask))
    except Refused as refusal:
        return preview(ask, refusal)
    return ask.go(page_of(found.number))


def _as_seen(connection: Connection, ask: Ask, found: Held) -> tuple[Row[Any], Session]:
    """Return the prepared edition if it is the one that was read, and all of it still holds."""
    heads = _prepared(connection, found)
    if not heads or heads[0].digest != ask.form.get("seen"):
        raise Refused("publishing.preview_gone")
    it = editions.opened(connection, heads, Session)[0].content
    papers = on_offer(connection, found.number)
    offered = {one.id: one.file for one in papers if not still_hides(one.remarks)}
    closed = {one.item for one in _lines(connection, found) if one.secret}
    outdated = [
        *(one.title for one in it.documents if offered.get(one.id) != one.file),
        *(one.title for one in it.votes if found.meeting.votes[one.id].annulled_at),
        *(one.title for one in it.agenda if one.id in closed),
    ]
    if outdated:
        raise Refused("publishing.outdated", title=outdated[0])
    return heads[0], it


def _lines(connection: Connection, found: Held) -> tuple[Line, ...]:
    """Return the agenda with its dropped items too: they may have been debated and voted on."""
    items = {
        id: replace(one, stage=ItemStage.FINISHED) if one.stage is ItemStage.DROPPED else one
        for id, one in found.meeting.items.items()
    }
    return agenda_of(connection, found.number, replace(found.meeting, items=items))


def _left_out(public: Session, new: Session, language: str) -> Iterator[tuple[str, str]]:
    """Name what the public version has and the new one lacks, each after the key of its kind."""
    if any(one.names for one in public.votes) and not any(one.names for one in new.votes):
        yield "publishing.part_votes", text(language, "publishing.with_names")
    if any(one.clip for one in public.speeches) and not any(one.clip for one in new.speeches):
        yield "publishing.part_speeches", text(language, "publishing.with_sound")
    if {it.id for it in public.speeches if it.text} & {it.id for it in new.speeches if not it.text}:
        yield "publishing.part_speeches", text(language, "publishing.with_unchecked")
    if public.minutes and not new.minutes:
        yield "publishing.part_documents", text(language, "publishing.with_minutes")
    for item in public.agenda:
        if item.id not in new.item_by_id:
            yield "publishing.part_agenda", f"{item.place}. {item.title}"
    for paper in public.documents:
        if paper.id not in new.document_ids:
            yield "publishing.part_documents", " · ".join(filter(None, (paper.number, paper.title)))


def _prepared(connection: Connection, found: Held) -> list[Row[Any]]:
    own = editions.prepared(SESSIONS, str(found.number))
    return list(connection.execute(editions.HEADS.where(own)))


def _job(connection: Connection, found: Held) -> Row[Any] | None:
    latest = select(jobs).filter_by(kind=PREPARE.name).order_by(jobs.c.id.desc()).limit(50)
    recent = connection.execute(latest).all()
    return next((one for one in recent if one.args["session"] == found.number), None)


def _values(connection: Connection, ask: Ask, found: Held) -> dict[str, Any]:
    public = session(connection, found.number, ask.now)
    annulled = [found.meeting.votes[id].title for id in public.annulled] if public else []
    offer = _offer(found.number, found.meeting.session.name, is_behind=bool(annulled))
    own = {"held": found, "choice": choice_of(connection, found.number), "annulled": annulled}
    own["notes"] = file_notes(connection, on_offer(connection, found.number))
    return own | about(connection, ask, KIND, offer)


def _offer(number: int, name: str, *, is_behind: bool) -> Offer:
    path, page = f"/sessions/{number}", page_of(number)
    return Offer(key=str(number), title=name, path=path, page=page, behind=is_behind)


def _offers(ask: Ask) -> Iterator[Offer]:
    outlines = ask.site.sessions.outlines()
    with ask.site.office.connect() as connection:
        late = behind(connection, ask.now)
    for number in sorted(may_enter(ask, outlines), reverse=True):
        yield _offer(number, outlines[number].session.name, is_behind=number in late)


KIND = Kind(SESSIONS, "publishing.sessions", _offers)
