"""The probes name exactly the lines and branches that did not run."""

import pytest

from tests.rule_coverage import PROBES, instrument, never_reached

SOURCE = '''def rule(votes):
    """Kept."""
    for vote in votes:
        if vote:
            match vote:
                case 1:
                    return "one"
    return "none"
'''


@pytest.mark.parametrize(
    ("calls", "missed"),
    [
        ([[]], {"4", "4 (else)", "5", "5 (else)", "7"}),
        ([[1]], {"3 (else)", "4 (else)", "5 (else)", "8"}),
        ([[0], [1]], {"5 (else)"}),
        ([[0, 2], [1]], set()),
    ],
)
def test_what_did_not_run_is_named(calls, missed):
    tree, places = instrument(SOURCE, 0)
    module = {PROBES: bytearray(len(places))}
    exec(compile(tree, "rules.py", "exec"), module)
    for votes in calls:
        assert module["rule"](votes) == ("one" if 1 in votes else "none")
    assert {place for at, place in enumerate(places) if not module[PROBES][at]} == missed
    assert module["rule"].__doc__ == "Kept."


def test_a_rule_that_was_never_imported_is_missed(tmp_path):
    (tmp_path / "record").write_bytes(bytes(100_000))
    assert "hub/meeting/" in next(never_reached(tmp_path / "record"))
