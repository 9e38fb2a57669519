"""Plays what a random year seldom reaches: an answer names one of two merged senders.

Then that sender is erased.
"""

import random
from collections import Counter

from hub.auth.audit import ActingUser
from office.casework.petitions import store
from office.casework.petitions.likeness import lineage
from office.kit.changes import change
from tests.simulation.checks import audit
from tests.simulation.council import Council
from tests.simulation.marks import name_mark, text_mark
from tests.simulation.people import CITIZEN
from tests.simulation.script import choose_offer, fill_in
from tests.simulation.steps import Step
from tests.simulation.values import Typist
from tests.simulation.year import Year

CLERK = "lan"


class Script:
    def __init__(self, council: Council) -> None:
        self.council, self.year, self.number = council, Year(council, 0), 0

    def send(self, person: str, path: str, press: str = "", **typed) -> None:
        """Send the page's form that has these fields, ticking what it asks to confirm."""
        council, self.number = self.council, self.number + 1
        page = council.open(council.people.present[person], path)
        offer = choose_offer(page, rf"^{path.partition('?')[0]}\S* {press} ", set(typed))
        typist = Typist(random.Random(0), self.number, council.clock.today, [], Counter(), 0)
        sending = fill_in(offer, typist, typed)
        if ticks := page.tree.xpath("//input[@type='checkbox'][@name='confirmed']/@value"):
            sending.values["confirmed"] = ticks
        step = Step(number=self.number, kind="form", now=council.clock.now + 1, person=person)
        step.page, step.sendings, accepted = path, [sending], council.accepted.total()
        self.year.take(step)
        assert council.accepted.total() > accepted, (path, list(council.faults.values()))


def play(council: Council) -> None:
    script, today = Script(council), council.clock.today
    script.send(CLERK, "/office/inbox")
    for number in (1, 2):
        step = script.number + 1
        sender = {"text": f"Sửa cầu {text_mark(step)}", "name": f"Lê {name_mark(step).title()}"}
        script.send(CITIZEN, "/contact/petition", **sender)
        script.send(CLERK, f"/office/inbox/{number}?way=petition")
    with change(council.server.office, ActingUser(CLERK, ""), council.clock.now) as tx:
        lineage.merge(tx, 2, 1)
        store.amend(tx, 1, state="sent", body="Sở Y tế", sent_on=today, due=today)

    code, step = next(iter(council.secrets.receipts.items()))
    answer = {"text": f"Đã đến nhà ông Lê {name_mark(step).title()}.", "claim": "explained"}
    answer["day"] = format(today, "%d/%m/%Y")
    script.send(CLERK, "/office/petitions/1/answer", "act=draft", **answer)
    script.send(CLERK, "/office/petitions/1/answer", "act=send")
    script.send(CLERK, "/office/petitions/1/evaluate", result="explained")
    audit(council, verifies=False)
    script.send(CLERK, "/office/erasure", code=code)
    script.send(CLERK, "/office/erasure/1/erase")
    audit(council)
