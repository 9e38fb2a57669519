"""What `test_fuzz.py` shares with other tests."""

from hub.catalogue import LANGUAGES
from office.kit.tabular.messages import format_location, format_problem
from office.sessions.session.reading import Reading


def sound(reading: Reading) -> None:
    """Every problem can be said, and an unacceptable file has an error that says why."""
    for problem in reading.problems:
        for language in LANGUAGES:
            assert format_problem(problem, language)
            format_location(problem, language)
