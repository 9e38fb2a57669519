"""The speeches that may have a text: those made in the open, on no secret item."""

from datetime import datetime

from msgspec import Struct

from hub.record.shapes import SpeechRecord
from office.decisions.record.account import Account, to_local_time
from office.decisions.record.drafting.floor import speaker_of
from office.decisions.record.drafting.wording import Wording


class Speech(Struct, frozen=True, kw_only=True):
    session: int
    id: str
    sitting: str
    item: str
    under: tuple[str, ...]  # its item and those above
    speaker: str
    kind: str
    began: datetime  # on the hall's clock
    seconds: float
    room: str = ""


def speeches_of(account: Account) -> dict[str, Speech]:
    """Return the finished speeches of an open account by id, in their order."""
    # A council's settings may let its exports include closed sittings. Those get no transcript.
    closed_periods = [
        (to_local_time(stretch.since), to_local_time(stretch.until) if stretch.until else None)
        for sitting in account.export.sittings
        for stretch in sitting.private
    ]

    def began_in_private(speech: Speech) -> bool:
        return any(
            since <= speech.began and (until is None or speech.began < until)
            for since, until in closed_periods
        )

    finished = (_speech(account, record) for record in account.export.speeches if record.ended_at)
    return {speech.id: speech for speech in finished if not began_in_private(speech)}


def _speech(account: Account, record: SpeechRecord) -> Speech:
    happening = account.by_number[int(record.id)]
    return Speech(
        session=account.session,
        id=record.id,
        sitting=happening.sitting,
        item=record.item or "",
        under=tuple(
            sorted({*_with_parents(account, record.item), *_with_parents(account, happening.item)})
        ),
        speaker=speaker_of(account, Wording(), record),
        kind=record.kind,
        room=record.room,
        began=to_local_time(record.started_at),
        seconds=(record.spoken_ms or 0) / 1000,
    )


def _with_parents(account: Account, item: str | None) -> tuple[str, ...]:
    if not item:
        return ()
    known = account.items.get(item)
    return (item, *_with_parents(account, known.parent if known else None))
