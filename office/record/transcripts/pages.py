"""The speeches of a session with their texts, and one text beside its clip."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import SECOND, Refused
from office.kit.jobs.tables import State, jobs
from office.kit.rendering import show
from office.kit.roles import RECORDING
from office.record.reading import account_for
from office.record.transcripts import correcting, keeping
from office.record.transcripts.finding import HAS_TEXT, path_of, standing
from office.record.transcripts.model import lack
from office.record.transcripts.player import player_of
from office.record.transcripts.rules import runs, text_of
from office.record.transcripts.speeches import Speech, speeches_of
from office.record.transcripts.tables import Origin, transcripts
from office.record.transcripts.writing import WRITE_DOWN, unwritten
from office.session.recordings.rules import clock
from office.session.visiting import Held, held

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.record.account import Account


def every(ask: Ask) -> Response:
    found = held(ask)
    account = account_for(ask, found.number)
    speeches = speeches_of(account).values()
    with ask.site.office.connect() as connection:
        rows, machine = _texts(connection, found), _machine(connection, ask, found)
    written = [one for one in speeches if one.id in rows and rows[one.id].has_text]
    unchecked = [one for one in written if rows[one.id].confirmed_by is None]
    spoken_in = {one.sitting for one in speeches}
    sittings = [one for one in account.export.sittings if one.id in spoken_in]
    asked = [one for one in sittings if one.id == ask.query.get("sitting")]
    usual = [one for one in sittings if unchecked and one.id == unchecked[0].sitting]
    sitting = next(iter(asked or usual or sittings[-1:]), None)
    return _show(
        ask, "transcripts/list.html", found, account=account, sittings=sittings, sitting=sitting,
        speeches=[one for one in speeches if sitting and one.sitting == sitting.id],
        rows=rows, written=len(written), unchecked=unchecked, machine=machine,
    )  # fmt: skip


def progress(ask: Ask) -> Response:
    """Tell the list how far the machine is, without replaying the journal."""
    found = held(ask)
    with ask.site.office.connect() as connection:
        machine = _machine(connection, ask, found)
    return _show(ask, "transcripts/progress.html", found, machine=machine)


def one(ask: Ask) -> Response:
    return _speech_page(ask, *_asked(ask))


def save(ask: Ask) -> Response:
    found, account, speech = _asked(ask)
    player, path = player_of(ask, found, speech), path_of(found.number)
    try:
        if ask.form.get("act") == "again":
            correcting.forget(ask, speech)
        else:
            correcting.apply(ask, speech, player.seconds if player else speech.seconds)
    except Refused as refusal:
        return _speech_page(ask, found, account, speech, refusal)
    return ask.go(f"{path}/{speech.id}?at={_second(ask.form.get('at', ''))}")


def _asked(ask: Ask) -> tuple[Held, Account, Speech]:
    found = held(ask)
    account = account_for(ask, found.number)
    if (speech := speeches_of(account).get(ask.path["speech"])) is None:
        raise Refused("transcripts.not_written")
    return found, account, speech


def _speech_page(
    ask: Ask, found: Held, account: Account, speech: Speech, refusal: Refused | None = None
) -> Response:
    with ask.site.office.connect() as connection:
        row = keeping.row_of(connection, found.number, speech.id)
        text, rows = keeping.passages_of(connection, row), _texts(connection, found)
        machine = _machine(connection, ask, found)
    confirmed = bool(text and row and row.confirmed_by)
    waiting = {key for key, one in rows.items() if one.has_text and not one.confirmed_by}
    others = [key for key in speeches_of(account) if key in waiting - {speech.id}]
    return _show(
        ask, "transcripts/speech.html", found, 422 if refusal else 200, refusal=refusal,
        account=account, speech=speech, row=row, confirmed=confirmed, machine=machine,
        passages={id: runs(words, doubting=not confirmed) for id, words in text.items()},
        plain={id: text_of(words) for id, words in text.items()},
        typed=correcting.retyped(ask.form), whole=ask.form.get("whole", ""),
        untouched=row is not None and correcting.is_untouched(row),
        following=min(others, key=lambda key: int(key) < int(speech.id), default=None),
        player=player_of(ask, found, speech), at=_second(ask.query.get("at", "")),
    )  # fmt: skip


def _show(ask: Ask, template: str, found: Held, status: int = 200, **values: object) -> Response:
    return show(
        ask, template, status, held=found, path=path_of(found.number), standing=standing,
        may_write=bool(found.roles & RECORDING), hall_time=hall_time, text_of=text_of,
        clock=lambda seconds: clock(round(seconds * SECOND)), **values,
    )  # fmt: skip


def _texts(connection: Connection, found: Held) -> dict[str, Row[Any]]:
    own = select(transcripts, HAS_TEXT.label("has_text")).filter_by(session=found.number)
    told = own.where(transcripts.c.origin != Origin.WITHHELD)
    return {row.speech: row for row in connection.execute(told)}


def _machine(connection: Connection, ask: Ask, found: Held) -> dict[str, object]:
    """Return what keeps the machine from writing, and the clips that wait for it."""
    settings = ask.site.doors.settings
    waiting = {clip.speech for clip in unwritten(connection, settings, found.number)}
    state = connection.scalar(select(jobs.c.state).filter_by(periodic=WRITE_DOWN.name))
    broken = waiting and state in (State.REFUSED, State.GIVEN_UP)
    lacks = lack(settings) or ("working" if broken else "")
    return {"lacks": lacks, "waiting": set() if lacks else waiting}


def _second(typed: str) -> float:
    """Return a place in a clip, or its start for anything else."""
    try:
        return round(float(typed), 2) if 0 <= float(typed) < 86_400 else 0.0
    except ValueError:
        return 0.0
