"""Triage's suggestions keep their promise on the held-out petitions."""

import pytest

from bench.suggestions_triage import PROFILES, TARGET, labelled_halves, measure_council
from office.kit.council.profile import call_with_profile


@pytest.mark.slow
@pytest.mark.parametrize("council", PROFILES)
def test_suggestions_reach_the_target_and_beat_the_baseline(council):
    sets = call_with_profile(PROFILES[council], measure_council, council, *labelled_halves(council))
    for name, questions in sets.items():
        for question, figures in questions.items():
            if (council, question) == ("commune", "lead_body"):  # waits for the competence
                assert figures["suggested"] == 0
            else:
                assert figures["precision"] >= TARGET, (name, question)
        for figures in (questions["competence"], questions["lead_body_given_competence"]):
            assert figures["precision"] > figures["baseline_on_suggested"]
        assert questions["lead_body_given_competence"]["coverage"] >= 0.5
