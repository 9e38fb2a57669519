"""At another's desk only card and PIN open a count, for one entry, in one's own name."""

import json

import pytest

from hub.auth import accounts
from hub.auth.audit import ActingUser, AuditAction
from office.kit.fingerprints import new_form_id
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.secretariat import Secretariat, read_pdf
from tests.office.sessions.session.paper.sheet_counts_helpers import COUNTS, FIGURES, current, rated

pytestmark = [pytest.mark.slow, pytest.mark.timeout(90)]
WHOLE = json.dumps({name: int(figure) for name, figure in FIGURES.items()})


class Desk:
    """Somebody's desk, asking as its page does."""

    def __init__(self, office: Secretariat, person: str) -> None:
        self.hub, self.browser = office.hub, office.visitor(person).browser
        self.path = f"{COUNTS}/{current(office.meeting())}"

    def post(self, what: str, **fields: str) -> dict[str, str]:
        token = self.browser.get(f"{self.path}/counter").json()
        return dict(self.browser.post(f"{self.path}/{what}", data=fields | token).json())

    def pin(self, person: str) -> str:
        return accounts.new_pin(
            self.hub.doors, person, ActingUser("admin", ""), self.hub.clock.now()
        )

    def proves(self, person: str) -> dict[str, str]:
        return self.post("counter", card=person, pin=self.pin(person))

    def enters(self, proof: dict[str, str], figures: str = WHOLE) -> str | None:
        return self.post("figures", ask=new_form_id(), figures=figures, **proof).get("reason")


def test_a_proof_is_for_one_entry_of_one_person_at_one_desk(office: Secretariat) -> None:
    office.opens(None, *rated())
    chair, clerk = Desk(office, CHAIR), Desk(office, CLERK)
    proof = chair.proves("A20")
    assert clerk.enters(proof) == chair.enters(proof | {"person": "A21"}) == "doors.form_expired"
    assert chair.enters(proof, "[1") == "figures_incomplete"
    assert [chair.enters(proof), chair.enters(proof)] == [None, "doors.form_expired"]
    assert clerk.enters(clerk.post("counter", person=CLERK)) is None
    vote = office.meeting().votes[current(office.meeting())]
    assert (list(vote.sheet_entries), vote.is_counted) == (["A20", CLERK], True)
    assert office.audited(AuditAction.PROVEN) == [("A20", "A20")]
    assert "Ngọc Bích" in read_pdf(chair.browser.get(f"{chair.path}/record").content)
    for page in (COUNTS, f"{chair.path}/sheets"):
        assert 'href="/desk?session=1"' in chair.browser.get(page).text


def test_nobody_else_gets_one_and_wrong_pins_leave_the_chair_signed_in(office: Secretariat) -> None:
    office.opens(None, *rated())
    chair, clerk = Desk(office, CHAIR), Desk(office, CLERK)
    assert chair.proves("A30")["reason"] == "not_a_counter"
    for desk, person in ((chair, "A20"), (chair, CHAIR), (clerk, "A20")):
        assert desk.post("counter", person=person)["reason"] == "doors.pin_needed"
    pin = chair.pin("A20")
    without_token = chair.browser.post(f"{chair.path}/counter", data={"card": "A20", "pin": pin})
    assert without_token.status_code == 400
    told = [chair.post("counter", card="A20", pin="0")["reason"] for _ in range(6)]
    assert (told[0], told[-1]) == ("doors.wrong_pin", "doors.device_locked")
    assert chair.post("counter", card="A20", pin=pin)["reason"] == "doors.device_locked"
    assert chair.browser.get(COUNTS).status_code == 200
