"""Which stages may be entered, with which days, and which one a resolution has reached."""

from datetime import date

import pytest

from office.decisions.record.life.rules import S, clash, enterable, latest_stage, objection


def on(day):
    return date(2027, 3, day)


def test_only_a_draft_can_be_rejected_and_only_a_numbered_one_published():
    proposal, numbered = enterable(numbered=False, kept=False), enterable(numbered=True, kept=False)
    assert set(proposal) - set(numbered) == {S.REJECTED, S.POSTPONED}
    assert set(numbered) - set(proposal) == {S.SENT, S.PUBLISHED, S.IN_FORCE, S.EXPIRED}
    assert S.REJECTED not in enterable(numbered=False, kept=True)


def test_the_latest_day_that_has_come_is_the_stage():
    days = {S.POSTPONED: on(2), S.REVISED: on(5), S.PASSED: on(5), S.IN_FORCE: on(20)}
    assert [latest_stage(days, on(it)) for it in (1, 3, 5, 20)] == [
        None,
        S.POSTPONED,
        S.PASSED,
        S.IN_FORCE,
    ]


@pytest.mark.parametrize(
    ("stage", "day", "why"),
    [
        (S.PUBLISHED, 16, "future"),
        (S.PUBLISHED, 9, "before_issue"),
        (S.PUBLISHED, 10, ""),
        (S.APPRAISED, 11, "after_issue"),
        (S.IN_FORCE, 1, ""),
        (S.EXPIRED, 20, "never_in_force"),
        (S.EXPIRED, 21, ""),
    ],
)
def test_a_day_must_fit_the_others(stage, day, why):
    assert objection(stage, on(day), {S.ISSUED: on(10), S.IN_FORCE: on(20)}, on(15)) == why


def test_proposal_vote_and_issue_keep_their_order():
    days = {S.PROPOSED: on(5), S.VERIFIED: on(10), S.PASSED: on(15), S.PUBLISHED: on(20)}
    assert clash(S.DRAFTED, on(12), days) is None
    assert clash(S.DRAFTED, on(4), days) is S.PROPOSED
    assert clash(S.DRAFTED, on(16), days) is S.PASSED
    assert [clash(S.ISSUED, on(it), days) for it in (14, 15, 21)] == [S.PASSED, None, S.PUBLISHED]
