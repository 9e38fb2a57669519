"""Takes out of published speeches the words that their transcripts have lost since."""

from collections.abc import Sequence
from difflib import SequenceMatcher
from weakref import WeakKeyDictionary

from msgspec.structs import replace
from sqlalchemy import Connection, Engine, func, select

from office.decisions.record.transcripts.queries import speech_texts
from office.decisions.record.transcripts.tables import transcripts
from office.public.publishing.editions import Edition
from office.public.publishing.sessions.shapes import Session

GAP = "[…]"
MOST_REMEMBERED = 1000

type _Revisions = tuple[int, ...]  # changes with any transcript of a session
# By an edition's digest, so that only a correction has a session's texts read again.
_compared: WeakKeyDictionary[Engine, dict[str, tuple[_Revisions, dict[str, str]]]]
_compared = WeakKeyDictionary()


class CorrectedSpeeches:
    """The speeches of some sessions whose transcripts differ from the published words."""

    def __init__(self, connection: Connection, sessions: Sequence[int]) -> None:
        self._connection = connection
        sums = func.count(), func.sum(transcripts.c.revision), func.max(transcripts.c.id)
        query = select(transcripts.c.session, *sums).where(transcripts.c.session.in_(sessions))
        rows = connection.execute(query.group_by(transcripts.c.session))
        self._revisions = {session: tuple(figures) for session, *figures in rows}

    def applied_to(self, edition: Edition[Session]) -> Session:
        """Return an edition's session with its corrected speeches cut and marked."""
        session = edition.content
        if not (left := self._left(edition)):
            return session
        speeches = (
            replace(speech, text=left[speech.id], corrected=True) if speech.id in left else speech
            for speech in session.speeches
        )
        return replace(session, speeches=tuple(speeches))

    def _left(self, edition: Edition[Session]) -> dict[str, str]:
        """Return by its id what is left of each corrected speech."""
        revisions = self._revisions.get(edition.content.id)
        if revisions is None:
            return {}
        known = _compared.setdefault(self._connection.engine, {})
        compared = known.get(edition.digest)
        if compared is None or compared[0] != revisions:
            if len(known) > MOST_REMEMBERED:
                known.clear()
            compared = known[edition.digest] = revisions, self._compare(edition.content)
        return compared[1]

    def _compare(self, session: Session) -> dict[str, str]:
        if not (published := {it.id: it.text for it in session.speeches if it.text}):
            return {}
        written = select(transcripts.c.speech).filter_by(session=session.id)
        present = dict.fromkeys(self._connection.scalars(written), "")  # all words may be deleted
        present |= {id: it.text for id, it in speech_texts(self._connection, session.id).items()}
        return {
            id: common_words(words, present[id])
            for id, words in published.items()
            if present.get(id, words) != words
        }


def common_words(published: str, present: str) -> str:
    """Return the published words that still stand, with a gap wherever the two texts differ."""
    old = published.split()
    matcher = SequenceMatcher(None, old, present.split(), autojunk=False)
    runs = matcher.get_opcodes()
    return " ".join(" ".join(old[i:j]) if kind == "equal" else GAP for kind, i, j, _, _ in runs)
