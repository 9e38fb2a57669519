"""A recorded sitting with its speeches, and the worker that writes them down."""

from pathlib import Path

from msgspec import json
from msgspec.structs import replace

from db.engine import write
from hub.app.operations import SubmitCommand, create_session
from hub.meeting.base import HUB_ACTOR, SECOND, Command, CommandContext
from hub.meeting.media.clips import Made
from hub.meeting.sitting.session import PlanSession
from office.decisions.record.drafting.wording import SpeechText
from office.decisions.record.loader import account_in
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.transcripts.jobs import WRITE_DOWN
from office.decisions.record.transcripts.queries import speech_texts
from office.decisions.record.transcripts.speeches import Speech, speeches_of
from office.kit.jobs import queue
from office.kit.jobs.worker import Worker
from tests.hub.meeting.sentences import plan
from tests.hub.served import Told
from tests.media.clips.tones import write_opus
from tests.office.secretariat import ONE, Secretariat

PAGE = f"{ONE}/transcripts"


def hold(office: Secretariat, *script: tuple[str, Told]) -> None:
    """Write a session in which one thing happens each second."""
    began = office.hub.clock.now() - 600 * SECOND

    def tell(send: SubmitCommand) -> None:
        meeting = send(CommandContext(HUB_ACTOR, began), PlanSession(plan=plan()))
        for second, (who, told) in enumerate(script, 1):
            command = told if isinstance(told, Command) else told(meeting)
            meeting = send(CommandContext(who, began + second * SECOND), command)

    create_session(office.hub.engine, tell)


def speeches(office: Secretariat) -> list[Speech]:
    with office.tables() as engine:
        return list(speeches_of(account_in(office.hub.doors.settings, engine, 1)).values())


def said(office: Secretariat) -> dict[str, SpeechText]:
    with office.tables() as engine, engine.connect() as connection:
        return speech_texts(connection, 1)


def cut(office: Secretariat, speech: str, sound: bytes | None) -> None:
    """Lay a clip where the cutter would; without sound, a damaged one."""
    made = RecordingFolder.of(office.hub.doors.settings, 1, "B1").folder / "made"
    made.mkdir(parents=True, exist_ok=True)
    name = f"speech-{speech}"
    if sound is None:
        (made / f"{name}.mp3").write_bytes(b"no sound")
    else:
        write_opus(made / f"{name}.mp3", sound)
    (made / f"{name}.json").write_bytes(json.encode(Made(id=name, wish="1", length=4_000_000)))


def work(office: Secretariat, model: Path) -> None:
    """Run the periodic job once, as a worker does; call it while the hub's worker is not there."""
    settings = replace(office.hub.doors.settings, speech_model=str(model))
    with office.tables() as engine:
        with write(engine) as connection:
            queue.schedule(connection, [WRITE_DOWN], 0)
            connection.execute(queue.jobs.update().values(due_at=0))
        assert Worker(engine, settings, [WRITE_DOWN]).run_due() == 1
