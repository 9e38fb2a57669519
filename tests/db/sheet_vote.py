"""The vocabulary of the box's tests with whole sheets: 85 delegates rate thirty persons."""

import random
import secrets

from sqlalchemy import Connection, Engine, insert

from db import journal
from db.box import Box, MissingKeys, SecretBox, _delete_sealed
from db.box_keys import BoxName
from db.box_lines import RANDOM_BYTES, SheetCount, count_lines, counted_line, read_lines
from db.engine import write
from hub.meeting.personnel.sheet_ballots import DropSheet, marks_on
from hub.meeting.personnel.sheets import Sheet
from hub.meeting.registry import encode_event
from tests.db.secret_vote import NUMBER
from tests.hub.meeting.personnel.ratings import Personnel
from tests.hub.meeting.sentences import DELEGATES

PERSONS = 30
_CHANCE = random.Random(85)
MARKED = {who: "".join(_CHANCE.choices("hcl", k=PERSONS)) for who in DELEGATES}


class RatingRecord:
    """A journal and a box, written as the hub writes them: each batch in one transaction."""

    def __init__(self, engine: Engine, box: Box) -> None:
        self.engine = engine
        self.box = box
        self.voting = Personnel().here(DELEGATES).rated(PERSONS)

    def give(self, *people: str) -> None:
        """Record that these people gave their ballots, in one transaction."""
        with write(self.engine) as connection:
            chain = journal.Chain(journal.head(connection, NUMBER))
            papers = []
            for who in people:
                sheet = DropSheet(vote=self.voting.vote_id, marks=MARKED[who])
                [event] = self.voting.ask(who, sheet)
                number = chain.head.number + 1
                name, body = type(event).__name__, encode_event(event)
                entry = journal.Entry(number, self.voting.now, who, f"{number:032x}", name, body)
                chain.add(entry)
                papers.append(sheet.sealed_ballot())
            self.box.store(connection, NUMBER, *papers)
            journal.append(connection, NUMBER, chain.rows)
        self.voting.after(0.1)


class CarelessLines(SecretBox):
    """What must not be done: the lines of a ballot lie apart, but keep one random key."""

    def count_sheets(
        self, connection: Connection, name: BoxName, sheet: Sheet
    ) -> SheetCount | MissingKeys:
        rows: list[dict[str, object]] = []
        for marks in self._decrypt_all(connection, name, marks_on):
            key = secrets.token_bytes(RANDOM_BYTES)
            rows.extend(
                {
                    "meeting": name.meeting,
                    "vote": name.vote,
                    "line": line,
                    "random": key,
                    "mark": {"h": "high", "c": "confidence", "l": "low"}[letter],
                }
                for line, letter in enumerate(marks)
            )
        _delete_sealed(connection, name)
        connection.execute(insert(counted_line), rows)
        return count_lines(sheet, read_lines(connection, name))
