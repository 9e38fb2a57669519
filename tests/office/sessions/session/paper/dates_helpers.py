"""What `test_dates.py` shares with other tests."""

from datetime import datetime

from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.sessions.session.paper.sheets import KEYS, PrintRequest, sheet
from office.sessions.session.questioning.paper import paper
from office.sessions.session.questioning.promise_results import PromiseResults
from office.text.official.document import Printout
from tests.hub.meeting.sentences import Sitting85

SIX = datetime(2027, 3, 10, 6, 0, tzinfo=HALL_ZONE)  # in London it is still the ninth


def papers() -> list[Printout]:
    """Return every paper of a session, printed at six in the morning."""
    now, digest = int(SIX.timestamp()) * SECOND, "0" * 64
    asked = PrintRequest(
        meeting=Sitting85().meeting, language="vi", now=now, digest=digest, copies=2
    )
    return [*(sheet(key, asked) for key in KEYS), paper(asked, PromiseResults())]
