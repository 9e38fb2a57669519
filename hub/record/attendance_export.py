"""A sitting as an export tells of it: when it was held, and who attended it how."""

from msgspec.structs import replace

from hub.meeting.sitting.attendance import AttendanceRecorded, CheckedIn
from hub.meeting.state.meeting import Sitting
from hub.record.act_export import visible_acts
from hub.record.chronicle import Act, Chronicle
from hub.record.public import Reader
from hub.record.shapes import AttendanceRecord, SittingRecord, StretchRecord


def sitting_record(sitting: Sitting, chronicle: Chronicle, reader: Reader) -> SittingRecord:
    """Return one sitting."""
    attendance = (
        attendance_record(person, acts, reader)
        for (held, person), acts in chronicle.attendance.items()
        if held == sitting.id
    )
    return SittingRecord(
        id=sitting.id,
        title=sitting.title,
        starts=sitting.starts,
        ends=sitting.ends,
        stage=sitting.stage,
        closed=sitting.closed,
        opened_at=reader.moment_or_none(sitting.opened_at),
        closed_at=reader.moment_or_none(sitting.closed_at),
        present=sitting.present,
        total=sitting.total,
        private=tuple(
            StretchRecord(
                since=reader.moment(stretch.since), until=reader.moment_or_none(stretch.until)
            )
            for stretch in sitting.private
        ),
        history=visible_acts(chronicle.sittings.get(sitting.id, ()), reader),
        attendance=tuple(entry for entry in attendance if entry),
    )


def attendance_record(person: str, acts: list[Act], reader: Reader) -> AttendanceRecord | None:
    """Return how somebody attended; the public learns how, and neither when nor why."""
    known = reader.acts(acts)
    if not known:
        return None
    *earlier, last = (_entry(person, action, reader) for action in known)
    if reader.public:
        return AttendanceRecord(
            person=person,
            kind=last.kind,
            room=last.room,
            at=None,
            how="",
            reason="",
            by=None,
            earlier=(),
        )
    return replace(last, earlier=tuple(earlier))


def _entry(person: str, action: Act, reader: Reader) -> AttendanceRecord:
    event = action.event
    if not isinstance(event, CheckedIn | AttendanceRecorded):
        raise TypeError(type(event).__name__)
    return AttendanceRecord(
        person=person,
        kind=event.kind,
        at=reader.moment(action.stamp.at),
        how=event.how,
        room=event.room,
        reason=event.reason if isinstance(event, AttendanceRecorded) else "",
        by=action.stamp.actor,
        earlier=(),
    )
