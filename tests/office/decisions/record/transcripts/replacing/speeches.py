"""Two speeches in which the machine repeats a mistake."""

from msgspec.structs import replace

from db.engine import write
from nghitruong.demo.office.speech_sound import FOLDER
from office.decisions.record.transcripts import storage
from office.decisions.record.transcripts.rules import spread
from office.decisions.record.transcripts.tables import Origin
from tests.office.decisions.record.recordings.recorded import held
from tests.office.decisions.record.transcripts.heard import said, speeches
from tests.office.secretariat import Secretariat

# A sound of the demonstration, because cutting a clip takes long on a busy machine.
SOUND = max(FOLDER.glob("*.mp3"), key=lambda file: file.stat().st_size).stem
FIRST = "Mời trưởng thông ký. Trưởng thông, bí thư lo giao thông."
SECOND = "Bộ trưởng thông báo cho trưởng thông."


def write_speeches(office: Secretariat) -> list[str]:
    """Each word takes a second, and every `thông` is uncertain."""
    held(office.hub)
    both = speeches(office)
    with office.tables() as engine, write(engine) as connection:
        for speech, text in zip(both, (FIRST.split(), SECOND.split()), strict=True):
            words = [replace(w, unsure="thông" in w.text) for w in spread(text, 0, len(text))]
            storage.add(connection, speech, Origin.MADE_UP, [words[:4], words[4:]], SOUND)
    return [speech.id for speech in both]


def texts(office: Secretariat) -> list[str]:
    return [speech.text for speech in said(office).values()]
