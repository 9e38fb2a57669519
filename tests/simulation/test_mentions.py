"""Staff name a sender in an answer, which no other sender reads and which an erasure reaches."""

import random
from collections import Counter
from datetime import date

from lxml import html

from tests.simulation.marks import KNOWN_FOR, Secrets, name_mark, text_mark
from tests.simulation.values import Typist
from tests.support.form_walk import Form


def test_the_typist_names_the_sender_of_the_matter_that_it_answers():
    secrets = Secrets()
    for step in (7, 8):
        secrets.note_typed(step, 0, {"name": [name_mark(step)]})
        secrets.hide_sender(step)
    form = '<form action="/office/answers/1"><textarea name="text" required></textarea></form>'
    page = html.fromstring(f"<main><p>{text_mark(7)}</p>{form}</main>")

    def typed(now: int) -> str:
        names = secrets.known_names(now)
        typist = Typist(random.Random(1), 9, date(2027, 1, 1), [], Counter(), 1, names)
        return str([typist.fill(Form("/", page[1])) for _ in range(10)]).lower()

    assert (name_mark(7) in typed(0), name_mark(8) in typed(0)) == (True, False)
    assert name_mark(7) not in typed(KNOWN_FOR)
