"""When a kind of evidence is trusted."""

import pytest

from office.casework.petitions.triage.rules import Kind, Trial, first_trusted, judge, judge_kinds


@pytest.mark.parametrize(
    ("right", "wrong", "presumed", "standing"),
    [
        (0, 0, False, "unproven"),
        (11, 0, False, "unproven"),
        (12, 0, False, "proven"),
        (16, 1, False, "unproven"),
        (17, 1, False, "proven"),
        (0, 1, True, "presumed"),
        (3, 2, True, "failed"),
        (85, 15, True, "presumed"),
        (84, 16, True, "failed"),
    ],
)
def test_a_kind_needs_enough_cases_and_few_misses(right, wrong, presumed, standing):
    record = judge([True] * right + [False] * wrong, presumed=presumed)
    assert record == (right, right + wrong, standing)


def test_recent_misses_outweigh_a_long_record():
    assert judge([True] * 200 + [False] * 5, presumed=False).trusted
    assert not judge([False] * 5 + [True] * 200, presumed=False).trusted


def test_a_kind_gets_no_credit_for_cases_that_another_answers():
    easy = [Trial(number, {Kind.ADDRESSEE: True, Kind.SIMILAR: True}) for number in range(50)]
    hard = [Trial(number, {Kind.SIMILAR: False}) for number in (50, 51)]
    records = judge_kinds(easy + hard, ())
    assert records[Kind.SIMILAR] == (0, 2, "failed")
    assert first_trusted({Kind.SIMILAR}, records) is None
    assert first_trusted({Kind.SIMILAR, Kind.ADDRESSEE}, records) is Kind.ADDRESSEE


def test_one_wording_proves_nothing():
    records = judge_kinds([Trial(1, dict.fromkeys(Kind, True))] * 50, ())
    assert not any(record.trusted for record in records.values())
