"""The default time limits as dated rules, which apply until a council enters its own."""

from datetime import date

from hub.meeting.rules.time_limits import FORMER, LIMITS, Limit, citation_of
from office.council.deadlines.rules import Rule

_OWN_CHOICE = "Quy chế của Hội đồng nhân dân"


def _rule(limit: Limit) -> Rule:
    since = date.fromisoformat(limit.law.since) if limit.law else date.min
    basis = citation_of(limit, "vi") or _OWN_CHOICE
    return Rule(limit.code, limit.days, limit.working, basis, since, unverified=limit.unverified)


USUAL = tuple(map(_rule, (*FORMER, *LIMITS)))
# The defaults of earlier releases: where a limit has a former version, that one wins.
BEFORE_UPGRADE = tuple({limit.code: _rule(limit) for limit in (*LIMITS, *FORMER)}.values())
