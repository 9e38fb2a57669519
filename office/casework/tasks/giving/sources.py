"""Loads the text of a source from which tasks can be given, as `Passage`s.

Each prefix has a reader, in `SOURCES` or in another package's `Slice.task_sources`. It gets the
subject without its prefix, and returns nothing for what does not exist or may not become a task.
"""

from typing import Any

from sqlalchemy import Connection, select

from hub.catalogue import text
from office.casework.petitions.rules import State
from office.casework.petitions.tables import Petition, petitions
from office.casework.tasks.giving.tables import Instruction, instructions
from office.casework.tasks.passages import TASK_SOURCES, Origin, Passage, TaskSource
from office.casework.tasks.rules import Source
from office.decisions.opinions.decisions.queries import get_decision
from office.decisions.opinions.decisions.rules import RESOLUTION_PAPER
from office.decisions.record.resolutions.articles import articles_of, resolution_of
from office.decisions.record.resolutions.store import ISSUED, path_of
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.registry import implementations_of
from office.kit.rights import Actor, may
from office.kit.rights.tables import post, unit
from office.kit.subjects import Subject
from office.kit.tabular.cells import format_value
from office.papers.incoming import tables as arrivals
from office.papers.incoming.tables import IncomingPaper
from office.papers.outgoing.operations import UNISSUED
from office.papers.outgoing.operations import State as OutgoingState
from office.papers.paperwork.store import last_editions, stored_text
from office.papers.registers.books import IN

UNCOUNTED = (State.MERGED, State.SPLIT, State.MOVED)
UNFINISHED = (arrivals.State.NEW, arrivals.State.ASSIGNED)


def task_sources() -> dict[str, TaskSource]:
    sources = dict(SOURCES)
    for added in implementations_of(TASK_SOURCES):
        sources.update(added)
    return sources


def passages_of(connection: Connection, subject: str, actor: Actor | None) -> list[Passage]:
    """Return the texts of a subject from which tasks can be given. An unknown subject has none."""
    prefix, key = Subject.parse(subject)
    if not subject.isprintable():
        return []
    sources = task_sources()
    return sources[prefix](connection, key, actor) if prefix in sources else []


def _resolution(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """Return all articles for `session:item`, or one for `session:item:article`."""
    resolution, wanted = resolution_of(connection, key), None
    if resolution is None:
        key, _, wanted = key.rpartition(":")
        resolution = resolution_of(connection, key)
    if resolution is None:
        return []
    about = resolution.title[:1].lower() + resolution.title[1:]
    notation = (
        "" if resolution.state in UNISSUED else resolution.notation
    )  # that of an annulled edition
    name = text("vi", "giving.of_resolution", name=notation or about)
    path = f"{ISSUED}/{resolution.id}" if notation else path_of(resolution.session, resolution.item)
    passages = []
    for number, lines in articles_of(connection, resolution.id).items():
        title = text("vi", "giving.of_article", number=number, name=name)
        origin = _origin(Source.RESOLUTION, f"{key}:{number}", title, path, resolution.session)
        if wanted in (None, number):
            passages.append(
                Passage(
                    origin=origin,
                    text="\n".join(lines),
                    day=resolution.day,
                    whole=name,
                    paper=resolution.paper,
                )
            )
    return passages


def _written_resolution(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """Return the issued text of a resolution that the Standing Committee adopted in writing."""
    subject = f"{RESOLUTION_PAPER}:{parse_id(key)}"
    first = last_editions(connection, [subject]).get(subject)
    if first is None or (edition := first.current).state != OutgoingState.ISSUED:
        return []
    decision = get_decision(connection, parse_id(key))
    origin = Origin(
        source=Source.MEETING,  # a body's decision, and not the council's
        subject=subject,
        source_title=text("vi", "giving.of_resolution", name=edition.notation),
        source_path=edition.link,
    )
    words = stored_text(connection, edition.subject).submitted_text or decision.wording
    return [Passage(origin=origin, text=words, day=edition.day, paper=edition.id)]


def _petition(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """Return a petition's text and its bodies, or nothing if it was merged, split or moved."""
    petition = fetch_first(connection, Petition, select(petitions).filter_by(id=parse_id(key)))
    if petition is None or petition.state in UNCOUNTED:
        return []
    title = text("vi", "giving.of_petition", code=petition.code)
    origin = _origin(
        Source.PETITION, petition.id, title, f"/office/petitions/{petition.id}", petition.session
    )
    helping = tuple(filter(None, map(str.strip, petition.helping.split(";"))))
    known: dict[str, Any] = {
        "lead": petition.body,
        "helping": helping,
        "due": petition.result_due,
        "place": petition.place,
    }
    return [Passage(origin=origin, text=petition.text, day=petition.received, single=True, **known)]


def _document(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """Return the instruction on an incoming paper, or its title if it has none."""
    query = select(arrivals.incoming).filter_by(id=parse_id(key))
    paper = fetch_first(connection, IncomingPaper, query)
    if not paper or paper.state == arrivals.State.RETURNED:
        return []
    # A finished paper gets no new tasks, but still stands for those that it has.
    if actor and not (paper.state in UNFINISHED and may(actor, arrivals.READ, paper)):
        return []
    title = text("vi", "giving.of_document", serial=paper.serial, sender=paper.sender)
    origin = _origin(Source.DOCUMENT, paper.id, title, f"{IN}/{paper.id}", None)
    lead = _own_unit(connection, paper.assignee) or paper.handler
    known: dict[str, Any] = {"lead": lead, "person": paper.assignee, "due": paper.due}
    if paper.instruction:
        known |= {"text": paper.instruction, "whole": paper.title}
    else:
        known |= {"text": paper.title, "single": True}
    return [Passage(origin=origin, day=paper.arrived, **known)]


def _instruction(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    instruction = fetch_first(
        connection, Instruction, select(instructions).filter_by(id=parse_id(key))
    )
    if instruction is None:
        return []
    title = text(
        "vi", "giving.of_instruction", name=instruction.title, day=format_value(instruction.day)
    )
    origin = _origin(Source.INSTRUCTION, instruction.id, title, "", None)
    return [Passage(origin=origin, text=instruction.text, day=instruction.day)]


def _own_unit(connection: Connection, person: str) -> str:
    """Return the name of the office or committee in which a person has a post, or ""."""
    query = select(unit.c.name).join_from(post, unit).order_by(post.c.id.desc())
    query = query.where(
        post.c.person == person, post.c.last_day.is_(None), unit.c.last_day.is_(None)
    )
    return connection.scalar(query.where(unit.c.kind.in_(("office", "committee")))) or ""


def _origin(source: Source, key: object, title: str, path: str, session: int | None) -> Origin:
    subject = f"{source}:{key}"
    return Origin(
        source=source, subject=subject, source_title=title, source_path=path, session=session
    )


SOURCES: dict[str, TaskSource] = {
    "resolution": _resolution,
    RESOLUTION_PAPER: _written_resolution,
    "petition": _petition,
    "document": _document,
    "instruction": _instruction,
}
