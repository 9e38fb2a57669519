"""A session with speeches and a resolution, in a data folder, and what is asked of its archive."""

import io
import subprocess
import sys
import wave
from datetime import date
from pathlib import Path

from msgspec import json
from sqlalchemy import Connection

from db import journal
from db.box import counted_ballot
from db.engine import live_engine, write
from db.migrate import upgrade
from hub.auth.given_roles import note_given
from hub.batch import EMPTY_CHECKPOINT, Batch
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HALL, HUB_ACTOR, SECOND
from hub.meeting.kinds import ItemKind, RequestKind
from hub.meeting.media.clips import Made, Progress, Step
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import PlanSession
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.votes.vote_results import DeclareResult
from hub.role_changes import role_changes
from media.clips.workspace import Workspace
from office.decisions.record.transcripts.tables import passages, transcripts
from tests.hub.meeting.sentences import CHAIR, START, plan
from tests.hub.record.records import AGAINST, PRESENT, Recorded
from tests.office.sessions.documents.papers import Papers, papers_in
from tests.support.pace import PATIENCE

RESOLUTION = "Nghị quyết quy định mức hỗ trợ khôi phục sản xuất nông nghiệp sau bão, lũ"
SAID = "Hộ thuê đất bằng miệng thì xã xác nhận diện tích kiểu gì <b>đây</b>?"
# Each stands only behind closed doors, or in the item that is a state secret.
CLOSED, SECRET = "Kỷ luật zzkin", "Phòng thủ zzmat"
VI = {"NGHITRUONG_LANGUAGE": "vi"}
ITEMS = (
    Item(id="mo", title="Khai mạc", kind=ItemKind.OPENING, sitting="B1"),
    Item(id="nq", title=RESOLUTION, kind=ItemKind.DRAFT_RESOLUTION, sitting="B1"),
    Item(id="kin", title=CLOSED, kind=ItemKind.OTHER, sitting="B1"),
    Item(id="mat", title=SECRET, kind=ItemKind.OTHER, sitting="B1"),
    Item(id="het", title="Bế mạc", kind=ItemKind.CLOSING, sitting="B1"),
)


class Held(Recorded):
    """A morning in public; if `guarded`, also with a closed part and an item that is secret."""

    def __init__(self, *, guarded: bool = False) -> None:
        self.batch, self.boxes, self.now = Batch(EMPTY_CHECKPOINT, {}), {}, START
        self.speeches: dict[str, str] = {}
        items = tuple(one for one in ITEMS if guarded or one.title not in (CLOSED, SECRET))
        planned = plan(items=items, settings=Settings(secret_electronic=True))
        self.ask(HUB_ACTOR, PlanSession(plan=planned))
        self.opened()
        self.discussed("mo", "A2", "Kính thưa các vị đại biểu.")
        self.ask(CHAIR, DeclareResult(vote=self.counted(self.secret())))
        self.discussed("nq", "A5", SAID)
        self.decided("nq", RESOLUTION)
        if guarded:
            self.guarded()
        self.discussed("het", "A2", "Xin trân trọng cảm ơn.")
        self.ask(CHAIR, CloseSitting(sitting="B1"), CloseSession())

    def guarded(self) -> None:
        self.ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason=CLOSED))
        self.discussed("kin", "A7", CLOSED)
        self.decided("kin", CLOSED)
        self.ask(CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong"))
        self.discussed("mat", "A8", SECRET)
        self.decided("mat", SECRET)

    def discussed(self, item: str, person: str, words: str) -> None:
        self.now += 60 * SECOND
        self.ask(CHAIR, StartItem(item=item))
        self.now += 60 * SECOND
        self.ask(CHAIR, GiveFloorTo(person=person, kind=RequestKind.EXPLANATION))
        speech = self.meeting.rooms[HALL].speech.id
        self.speeches[speech] = words
        self.now += 240 * SECOND
        self.ask(CHAIR, EndSpeech(speech=speech))
        self.now += 120 * SECOND

    def decided(self, item: str, title: str) -> None:
        vote = self.voting(title=title, item=item)
        self.pressed(vote, PRESENT[:60])
        self.pressed(vote, PRESENT[60:63], AGAINST)
        self.over(vote)


def append_record(connection: Connection, record) -> None:
    """Write the first session's journal, with the staff roles that it gives."""
    journal.append(connection, 1, record.rows)
    for change in role_changes(Meeting(), record.meeting):
        note_given(connection, 1, change, 0)


def stored(data: Path, record: Held) -> Path:
    """Write the session with a document for each item, and each speech's sound and text."""
    data.mkdir(exist_ok=True)
    engine = live_engine(data)
    upgrade(engine)
    with write(engine) as connection:
        append_record(connection, record)
        for vote, box in record.boxes.items():
            own = {"meeting": 1, "vote": vote}
            rows = [{**own, "random": key, "choice": choice} for key, choice in box.counted]
            connection.execute(counted_ballot.insert(), rows)
    engine.dispose()
    with papers_in(data) as papers:
        for item in list(record.meeting.items.values())[1:-1]:
            papers.add([f"Thuyết minh thiệt hại: {item.title}"], item=item.id, title=item.title)
        for speech, words in record.speeches.items():
            spoken(papers, speech, words)
    return data


def spoken(papers: Papers, speech: str, text: str) -> None:
    made = papers.settings.recordings_dir / "1/B1/made"
    made.mkdir(parents=True, exist_ok=True)
    (made / f"speech-{speech}.mp3").write_bytes(silence() + text.encode())
    clip = Made(id=f"speech-{speech}", wish="1", unrecorded=25)
    (made / f"{clip.id}.json").write_bytes(json.encode(clip))
    Workspace(made.parent).write_progress(Progress(step=Step.DONE))  # or a hub cuts it again
    with (made / "floor.opus").open("ab") as floor:
        floor.write(text.encode())
    words = [{"text": one, "start": n, "end": n + 1} for n, one in enumerate(text.split())]
    facts = {"under": [], "speaker": "", "day": date(2026, 12, 8), "hour": "08:00", "clip": ""}
    new = transcripts.insert().values(session=1, speech=speech, origin="machine", revision=1)
    with write(papers.office) as connection:
        id = connection.scalar(new.values(facts).returning(transcripts.c.id))
        connection.execute(passages.insert().values(transcript=id, text=text, words=words))


def silence() -> bytes:
    """Return twenty seconds that a browser plays, whatever the file is called."""
    with wave.open(content := io.BytesIO(), "wb") as sound:
        sound.setparams((1, 1, 8000, 0, "NONE", ""))
        sound.writeframes(b"\x80" * 160_000)
    return content.getvalue()


def verified(folder: Path, *more: str) -> subprocess.CompletedProcess[str]:
    """Run the folder's own verify.py, with nothing but the standard library."""
    command = [sys.executable, "-I", "-S", folder / "verify.py", *more]
    return subprocess.run(
        command, capture_output=True, encoding="utf-8", timeout=PATIENCE, check=False
    )
