"""One session, vote or resolution: its page's address between `/data` and an ending."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeVar

from msgspec import json
from msgspec.structs import replace

from hub.meeting.base import Refused
from office.kit.tables.words import plain
from office.kit.written import id_in
from office.publishing.resolutions.public import Resolution, resolution
from office.publishing.sessions.public import Session, Vote, session
from portal.opendata import outcome_records, popolo, session_records, texts
from portal.opendata.formats import table

if TYPE_CHECKING:
    from portal.opendata.datasets import Write
    from portal.opendata.published import Published

Thing = TypeVar("Thing")


def found(thing: Thing | None) -> Thing:
    if not thing:
        raise Refused("doors.no_page")
    return thing


def _version(public: Published) -> int:
    typed = public.visit.query.get("version")
    return found(id_in(typed)) if typed else 0


def _session(public: Published) -> Session:
    id = public.visit.path["session"]
    return found(session(public.connection, id, public.now, _version(public)))


def _resolution(public: Published) -> Resolution:
    key = public.visit.path["key"]
    return found(resolution(public.connection, key, public.now, _version(public)))


def _vote(public: Published) -> tuple[Session, Vote]:
    """`group` narrows the names, by a group's name or its number. The counts stay whole."""
    held = _session(public)
    vote = found(held.vote_by_id.get(public.visit.path["vote"]))
    if vote.names and (group := plain(public.visit.query.get("group", ""))):
        own = found({it.key for it in held.delegates if f" {group} " in f" {plain(it.group)} "})
        vote = replace(vote, names={key: it for key, it in vote.names.items() if key in own})
    return held, vote


def _ballots(public: Published) -> bytes:
    rows = session_records.ballots_of(public, *_vote(public))
    return table(f"{session_records.BALLOT} url", rows)


def _captions(public: Published) -> bytes:
    held = _session(public)
    sittings = {it.id: it for it in held.sittings}
    return texts.captions(held, found(sittings.get(public.visit.path["sitting"])))


_SESSION, _RESOLUTION = "/data/sessions/{session}", "/data/resolutions/{key}"
SINGLES: dict[str, Write] = {
    _SESSION + ".json": lambda it: json.encode(session_records.session(it, _session(it))),
    _SESSION + ".xml": lambda it: texts.debate(_session(it)),
    _SESSION + "/votes/{vote}.json": lambda it: json.encode(popolo.vote_event(it, *_vote(it))),
    _SESSION + "/votes/{vote}.csv": _ballots,
    _SESSION + "/sittings/{sitting}.vtt": _captions,
    _RESOLUTION + ".json": lambda it: json.encode(outcome_records.resolution(it, _resolution(it))),
    _RESOLUTION + ".xml": lambda it: texts.act(found(_resolution(it).official)),
}
