"""What `test_convening.py` shares with other tests."""

from datetime import timedelta

from office.planning.convening.rules import Details, Summons
from tests.office.papers.outgoing.papers import DAY


def notice(number: str) -> Summons:
    details = Details(day=DAY, answer_by=DAY + timedelta(9), number=number, signer="Hồ Viết Lực")
    facts = {"council": "HĐND", "session": "Kỳ họp thứ 5", "venue": "", "mark": ""}
    return Summons(details=details, events=(), lines=(), template=None, **facts)
