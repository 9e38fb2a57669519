"""What `test_screening.py` shares with other tests."""

from tests.hub.web.guests import forms_of

PATH = "/office/feedback"


def press(clerk, part: str, **fields) -> int:
    """Send the form whose action holds `part`, and follow where it leads."""
    answer = clerk.fill_in(next(it for it in forms_of(clerk.page) if part in it), **fields)
    if answer.status_code == 303:
        clerk.follow(answer)
    return answer.status_code


def act(street, case: int, name: str, **fields) -> int:
    clerk = street.house.clerk
    assert clerk.open(f"{PATH}/{case}/{name}").status_code == 200
    return press(clerk, f"/{case}/{name}", **fields)


def of(street, case: int, *columns: str) -> tuple:
    return tuple(getattr(street.case(case), name) for name in columns)
