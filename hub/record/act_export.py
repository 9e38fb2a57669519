"""Acts of a session as an export tells of them."""

from collections.abc import Iterable

from hub.record.chronicle import Act
from hub.record.public import Reader
from hub.record.shapes import ActRecord


def visible_acts(acts: Iterable[Act], reader: Reader) -> tuple[ActRecord, ...]:
    """Return the acts this reader may know; the public learns neither by whom nor the detail."""
    return tuple(
        ActRecord(
            number=action.stamp.number,
            at=reader.moment(action.stamp.at),
            event=type(action.event).__name__,
            by=None if reader.public else action.stamp.actor,
            reason=reader.reason(action),
            detail={} if reader.public else action.detail,
        )
        for action in reader.acts(acts)
    )
