"""The what-if page: figures in, percentages and outcome out; nothing is asked and nothing kept."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import UserError
from hub.meeting.rules.outcomes import PercentBase
from hub.meeting.rules.rule_table import cited
from hub.meeting.rules.thresholds import consequence_rules_of, rules_of
from hub.meeting.sitting.attendance import present_delegates, total_delegates
from hub.meeting.state.meeting import Meeting
from office.kit.rendering import render
from office.kit.sessions import next_session
from office.session.access import SessionContext, get_session, get_session_by_number
from office.session.what_if.rules import COUNTED, PAPERS, Trial, needed_of, simulate_vote

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest

TOTAL = 85  # a council without a session yet begins with the commonest size


def by_law(request: PageRequest) -> Response:
    """Lead to the session at hand; where there is none the law's rules are tried."""
    current = next_session(request)
    if current is None:
        return _front(request, None, Meeting())
    try:
        get_session_by_number(request, current)
    except UserError:
        return _front(request, None, Meeting())
    return request.redirect(f"/office/sessions/{current}/what-if")


def index(request: PageRequest) -> Response:
    """Try figures by a session's own rules."""
    context = get_session(request)
    return _front(request, context, context.meeting)


def _front(request: PageRequest, context: SessionContext | None, meeting: Meeting) -> Response:
    typed = request.query
    tells = simulate_vote(meeting, typed) if "kind" in typed else None
    trial = tells if isinstance(tells, Trial) else None
    wrong = tells if isinstance(tells, dict) else {}
    total = trial.total if trial else _total(meeting)
    return render(
        request,
        "what_if/front.html",
        400 if wrong else 200,
        held=context,
        page="what_if",
        path=request.user.path,
        typed=typed or _first(meeting),
        trial=trial,
        wrong=wrong,
        total=total,
        needed=needed_of(meeting, total),
        **_chosen_from(meeting),
    )


def _chosen_from(meeting: Meeting) -> dict[str, object]:
    """Return what there is to choose from, and the rules to read."""
    return {
        "counted": COUNTED,
        "papers": PAPERS,
        "bases": tuple(PercentBase),
        "rules": rules_of(meeting),
        "limits": consequence_rules_of(meeting),
        "quorum": cited(meeting, "quorum_needed"),
    }


def _total(meeting: Meeting) -> int:
    return total_delegates(meeting) or TOTAL


def _first(meeting: Meeting) -> dict[str, str]:
    """Return what stands on the form before anything was typed: the figures of this moment."""
    present = len(present_delegates(meeting))
    return {
        "kind": "vote",
        "rule": "majority_of_total",
        "base": "returned",
        "total": str(_total(meeting)),
        "present": str(present) if present else "",
    }
