"""The vote calculator on the rules page. It stores nothing."""

from collections.abc import Mapping

from hub.meeting.rules.outcomes import PercentBase
from hub.meeting.rules.thresholds import rules_of
from hub.meeting.sitting.attendance import present_delegates, quorum_needed, total_delegates
from hub.meeting.state.meeting import Meeting
from office.sessions.session.what_if.rules import COUNTED, PAPERS, Trial, simulate_vote

USUAL_TOTAL = 85  # for a council without delegates yet


class Calculator:
    counted = COUNTED
    papers = PAPERS
    bases = tuple(PercentBase)

    def __init__(self, meeting: Meeting, query: Mapping[str, str]) -> None:
        result = simulate_vote(meeting, query) if "kind" in query else None
        self.trial = result if isinstance(result, Trial) else None
        self.errors = result if isinstance(result, dict) else {}
        self.is_open = result is not None or "votes" in query
        self.total = self.trial.total if self.trial else total_delegates(meeting) or USUAL_TOTAL
        self.quorum = quorum_needed(self.total)
        self.rules = rules_of(meeting)
        initial = {
            "kind": "vote",
            "rule": "majority_of_total",
            "base": "returned",
            "total": str(self.total),
            "present": str(len(present_delegates(meeting)) or ""),
        }
        self.typed = query if result else initial | dict(query)
