"""Writes a proven session as one file that others can read."""

from typing import TypedDict

import msgspec
from msgspec.structs import asdict, replace

from hub.catalogue import text
from hub.meeting.agenda.agenda import ItemFinished, ItemStarted
from hub.meeting.agenda.next_items import left_open
from hub.meeting.agenda.progress import decided_ahead
from hub.meeting.people import Person
from hub.meeting.state.meeting import Item, Meeting, Session
from hub.meeting.state.notice_state import Notice
from hub.meeting.votes.effective_results import results_of
from hub.record import floor_export, question_export
from hub.record.act_export import visible_acts
from hub.record.attendance_export import sitting_record
from hub.record.chronicle import Chronicle
from hub.record.election_export import elections
from hub.record.may_leave import only_listed
from hub.record.moments import milliseconds
from hub.record.proof import VerifiedSession
from hub.record.public import Reader
from hub.record.shapes import (
    ActRecord,
    Export,
    GroupRecord,
    HeadRecord,
    ItemRecord,
    NoticeRecord,
    PersonRecord,
    RoomRecord,
    SessionRecord,
    SpeechRecord,
)
from hub.record.vote_export import vote_record
from hub.record.vote_shapes import VoteRecord


def export(
    proven: VerifiedSession, chronicle: Chronicle, *, public: bool, language: str = "vi"
) -> Export:
    """Return everything of a session that may be told, to those who work with it or to all."""
    meeting, reader = proven.meeting, Reader(proven.meeting, chronicle, public=public)
    speeches = floor_export.speeches(chronicle, reader)
    result = Export(
        schema="nghitruong-export/1",
        mark=text(language, f"cli.export_mark_{meeting.mark}") if meeting.mark else "",
        demonstration=meeting.demonstration,
        public=public,
        head=_head(proven, reader),
        session=_session(meeting),
        settings=None if public else asdict(meeting.settings),
        **_places(meeting),
        people=_people(meeting, reader, speeches),
        **_acts(chronicle, reader),
        sittings=tuple(
            sitting_record(sitting, chronicle, reader) for sitting in meeting.sittings.values()
        ),
        agenda=_agenda(meeting, chronicle, reader),
        requests=floor_export.requests(meeting, chronicle, reader),
        speeches=speeches,
        **floor_export.sums(meeting, reader),
        votes=_votes(meeting, reader),
        notices=tuple(_notice(notice, reader) for notice in chronicle.notices.values()),
        **question_export.of_session(meeting, reader),
        elections=elections(meeting, chronicle, reader),
    )
    return only_listed(result) if public else result


def as_bytes(result: Export) -> bytes:
    """Return the file's bytes: UTF-8, indented, always the same for the same record."""
    return msgspec.json.format(msgspec.json.encode(result), indent=1) + b"\n"


def _head(proven: VerifiedSession, reader: Reader) -> HeadRecord:
    number, digest = proven.head
    return HeadRecord(number=number, at=reader.moment(proven.meeting.at), digest=digest.hex())


class Places(TypedDict):
    """Where people sit and to which group they belong, by the names an export has for them."""

    rooms: tuple[RoomRecord, ...]
    groups: tuple[GroupRecord, ...]


def _places(meeting: Meeting) -> Places:
    groups = tuple(GroupRecord(id=group.id, name=group.name) for group in meeting.groups.values())
    return Places(rooms=_rooms(meeting), groups=groups)


class Acts(TypedDict):
    """What was done for the session as a whole."""

    presiding: tuple[ActRecord, ...]
    changes: tuple[ActRecord, ...]
    sealings: tuple[ActRecord, ...]


def _acts(chronicle: Chronicle, reader: Reader) -> Acts:
    return Acts(
        presiding=visible_acts(chronicle.presiding, reader),
        changes=() if reader.public else visible_acts(chronicle.changes, reader),
        sealings=() if reader.public else visible_acts(chronicle.sealings, reader),
    )


def _session(meeting: Meeting) -> SessionRecord:
    fields = {name: getattr(meeting.session, name) for name in Session.__struct_fields__}
    return SessionRecord(**fields)


def _rooms(meeting: Meeting) -> tuple[RoomRecord, ...]:
    return tuple(
        RoomRecord(id=room.id, name=room.name, kind=room.kind, joins=room.joins)
        for room in meeting.rooms.values()
    )


def _people(
    meeting: Meeting, reader: Reader, speeches: tuple[SpeechRecord, ...]
) -> tuple[PersonRecord, ...]:
    """Return the people; to the public the delegates and whoever else was heard."""
    heard = {speech.person for speech in speeches}
    return tuple(
        _person(person, reader)
        for person in meeting.people.values()
        if not reader.public or person.mandate or person.id in heard
    )


def _person(person: Person, reader: Reader) -> PersonRecord:
    return PersonRecord(
        id=person.id,
        name=person.name,
        title=person.title,
        mandate=person.mandate,
        group=person.group,
        roles=() if reader.public else person.roles,
        seat=None if reader.public else person.seat,
        room=person.room,
        represents=person.represents,
    )


def _agenda(meeting: Meeting, chronicle: Chronicle, reader: Reader) -> tuple[ItemRecord, ...]:
    left, decided = left_open(reader.known), decided_ahead(reader.known)
    return tuple(
        replace(
            _item(meeting.items[key], chronicle, reader),
            left_open=key in left,
            decided=key in decided,
        )
        for key in meeting.agenda
        if reader.sees_item(key)
    )


def _item(item: Item, chronicle: Chronicle, reader: Reader) -> ItemRecord:
    acts = reader.acts(chronicle.items.get(item.id, ()))
    starts = [action.stamp.at for action in acts if isinstance(action.event, ItemStarted)]
    ends = [action.stamp.at for action in acts if isinstance(action.event, ItemFinished)]
    over = [at.stamp.at for at in acts if isinstance(at.event, ItemFinished) and not at.event.waits]
    shown = reader.as_told(item)
    whole = not starts or reader.may_know_span(starts[0], ends[-1] if ends else None)
    return ItemRecord(
        id=item.id,
        title=shown.title,
        kind=shown.kind,
        presenter=shown.presenter,
        minutes=shown.minutes,
        sitting=shown.sitting,
        parent=shown.parent,
        resolution=shown.resolution,
        stage=shown.stage,
        reason=shown.reason,
        started_at=reader.moment_or_none(starts[0] if starts else None),
        finished_at=reader.moment_or_none(over[-1] if over else None),
        used_ms=milliseconds(item.used) if whole else None,
        history=visible_acts(acts, reader),
    )


def _votes(meeting: Meeting, reader: Reader) -> tuple[VoteRecord, ...]:
    seen = {key: vote for key, vote in meeting.votes.items() if reader.sees_vote(vote)}
    results = results_of(meeting)
    return tuple(vote_record(vote, reader, frozenset(seen), results) for vote in seen.values())


def _notice(notice: Notice, reader: Reader) -> NoticeRecord:
    return NoticeRecord(
        id=notice.id,
        kind=notice.kind,
        sender=notice.sender,
        text=notice.text,
        at=reader.moment(notice.at),
        to=notice.to,
        group=notice.group,
        answered_by=notice.answered_by,
    )
