"""Open data files of one session, vote or resolution.

Each has its page's path with `/data` before it and a file ending after it.
"""

from msgspec import json
from msgspec.structs import replace

from office.kit.formats import parse_id
from office.kit.shortcuts import truthy_or_404
from office.kit.tabular.words import normalize_text
from office.public.publishing.resolutions.public import PublishedResolution, resolution
from office.public.publishing.sessions.public import Session, Vote, session
from portal.opendata import outcome_records, popolo, session_records, texts
from portal.opendata.datasets import Write
from portal.opendata.formats import table
from portal.opendata.published import PublicData


def _version(public: PublicData) -> int:
    raw_value = public.request.query.get("version")
    return truthy_or_404(parse_id(raw_value)) if raw_value else 0


def _session(public: PublicData) -> Session:
    id = public.request.path["session"]
    return truthy_or_404(session(public.connection, id, public.now, _version(public)))


def _resolution(public: PublicData) -> PublishedResolution:
    key = public.request.path["key"]
    return truthy_or_404(resolution(public.connection, key, public.now, _version(public)))


def _vote(public: PublicData) -> tuple[Session, Vote]:
    """Return the session and the vote that the address names.

    The query's `group`, a group's name or number, narrows the list of voters but not the counts.
    """
    held = _session(public)
    vote = truthy_or_404(held.vote_by_id.get(public.request.path["vote"]))
    if vote.names and (group := normalize_text(public.request.query.get("group", ""))):
        members = truthy_or_404(
            {
                delegate.key
                for delegate in held.delegates
                if f" {group} " in f" {normalize_text(delegate.group)} "
            }
        )
        vote = replace(
            vote, names={key: name for key, name in vote.names.items() if key in members}
        )
    return held, vote


def _ballots(public: PublicData) -> bytes:
    rows = session_records.ballots_of(public, *_vote(public))
    return table(f"{session_records.BALLOT} url {session_records.BALLOT_ADDED}", rows)


def _captions(public: PublicData) -> bytes:
    held = _session(public)
    sittings = {sitting.id: sitting for sitting in held.sittings}
    return texts.captions(held, truthy_or_404(sittings.get(public.request.path["sitting"])))


_SESSION, _RESOLUTION = "/data/sessions/{session}", "/data/resolutions/{key}"
SINGLES: dict[str, Write] = {
    _SESSION + ".json": lambda public_data: json.encode(
        session_records.session(public_data, _session(public_data))
    ),
    _SESSION + ".xml": lambda public_data: texts.debate(_session(public_data)),
    _SESSION + "/votes/{vote}.json": lambda public_data: json.encode(
        popolo.vote_event(public_data, *_vote(public_data))
    ),
    _SESSION + "/votes/{vote}.csv": _ballots,
    _SESSION + "/sittings/{sitting}.vtt": _captions,
    _RESOLUTION + ".json": lambda public_data: json.encode(
        outcome_records.resolution(public_data, _resolution(public_data))
    ),
    _RESOLUTION + ".xml": lambda public_data: texts.act(
        truthy_or_404(_resolution(public_data).official)
    ),
}
