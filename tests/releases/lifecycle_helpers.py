"""What `test_lifecycle.py` shares with other tests."""

import pytest

from office.sessions.documents.rendering.messages import RenderedPage
from tests.releases.papers_helpers import papers_at

FROZEN = list(papers_at("submitted"))
KINDS = [*FROZEN]  # add those of `list_kinds` that no release holds yet
NO_TEXT = {"the register has only its entry, not its text": ("typed",)}
# These are edited while they wait for a number, and signed only in ink. A file in the register
# could name a denouncer, which the Law on Denunciations 2018 forbids (Articles 8 and 47(2)).
ON_LETTERS = [name for name in KINDS if name.startswith("letter/")]
# What a kind cannot do, and why. A name stands also for the kinds that begin with it and a slash.
# A test fails if a listed kind can take the step, so remove it here when it does.
EXCEPTIONS = {
    "edit its text": {"it quotes issued minutes": ("extract",), **NO_TEXT},
    "edit its title": {"it names the vote that it quotes": ("extract",)},
    "edit its recipients": {},
    "finish in Word": {
        "it quotes issued minutes": ("extract",),
        **NO_TEXT,
    },
    "correct": {
        "it is a copy: the minutes are corrected, and their next extract names it": ("extract",),
        "a letter of correction would tell of the closed sitting": ("resolution/closed",),
    },
    "mark secret": {
        "it tells of no agenda item, and only an item or a typed entry can be marked": (
            "topics_call",
            "topics_compile",
            "question-letter",
            "programme/standing",
            "programme/committee",
            "programme/change",
            "programme_plan",
            "programme_letter",
            "supervision_report",
            "coordination",
            "legal-finding",
            "written_result",
            "written_resolution",
            "survey",
            "supervision",
            "escalation",
            "petitions",
            "periodic-report",
            "bill",
        ),
    },
}


def exception_for(kind, step):
    names = {kind, kind.partition("/")[0]}
    return next((why for why, kinds in EXCEPTIONS[step].items() if names & set(kinds)), None)


@pytest.fixture(autouse=True)
def unread_scans(monkeypatch):
    """Looking for a stamp of secrecy takes a second for each scan, and has its own tests."""
    monkeypatch.setattr(
        "office.papers.registers.secrecy.read_first_page", lambda *_: RenderedPage()
    )
