"""A replacement stays within the speeches that it is given, and is erased with a state secret."""

import pytest
from sqlalchemy import Engine, select

from hub.clock import localtime
from hub.errors import UserError
from office.decisions.record.transcripts import storage
from office.decisions.record.transcripts.queries import speech_texts, words_in
from office.decisions.record.transcripts.replacing.operations import (
    Batch,
    replace_places,
    undo_replacement,
)
from office.decisions.record.transcripts.replacing.queries import SessionText, recent_replacements
from office.decisions.record.transcripts.replacing.rules import Correction
from office.decisions.record.transcripts.rules import spread
from office.decisions.record.transcripts.speeches import Speech
from office.decisions.record.transcripts.tables import Origin, replacements
from office.kit.changes import change
from office.sessions.documents.tables import paper_items
from tests.hub.auth.hall import THE_HUB

WORDS = spread(["ủy", "bang", "và", "ủy", "bang"], 0, 5)
CORRECTION = Correction("ủy bang", "UBND")


@pytest.mark.both_databases
def test_other_speeches_are_spared_and_a_secret_leaves_no_copy(office_db: Engine) -> None:
    alike = {"sitting": "B1", "speaker": "A", "kind": "", "began": localtime(0), "seconds": 5}
    batch = Batch("key", "C1", 1, ["7", "8"])
    with change(office_db, THE_HUB, 1) as tx:
        connection = tx.connection
        for session, id in ((1, "7"), (1, "8"), (1, "9"), (2, "7")):
            speech = Speech(session=session, id=id, item=id, under=(id,), **alike)
            storage.add(connection, speech, Origin.MACHINE, [WORDS[:4], WORDS[4:]])
        keys = [p.key for p in SessionText(connection, 1, ["7", "8", "9"]).places(CORRECTION)]
        with pytest.raises(UserError, match="places_changed"):
            replace_places(connection, batch, CORRECTION, set(keys), 1)
        replace_places(connection, batch, CORRECTION, set(keys[:4]), 1)
        assert speech_texts(connection, 1)["8"].text == "UBND và UBND"
        assert words_in(connection, 1)["9"] == words_in(connection, 2)["7"] == WORDS

        tx.insert(paper_items, session=1, item="7")
        assert len(connection.execute(select(replacements)).all()) == 2
        assert recent_replacements(connection, 1, batch.speeches, "C1") == [
            ("key", 1, 2, CORRECTION)
        ]
        assert undo_replacement(connection, batch) == (2, 0)
        assert words_in(connection, 1) == {"8": WORDS, "9": WORDS}
