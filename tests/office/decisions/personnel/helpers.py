"""What `test_pages.py` shares with other tests."""

from office.decisions.personnel.queries import matter_key
from tests.office.decisions.personnel.council import (
    PAGE,
)

REQUEST = f"ratification:1-{matter_key('9')}-council"


def press(visitor, action, **fields):
    visitor.open(PAGE)
    answer = visitor.fill_in(action, **fields)
    assert answer.status_code == 303, visitor.refusal()
    visitor.open(PAGE)


def answer_path(hall):
    return f"{PAGE}/answers/{hall.vote_id}-0"
