"""What `test_corrections.py` shares with other tests."""

from office.casework.feedback.public_history import public_history


def story(street, case: int) -> list[str]:
    with street.house.office.connect() as connection:
        return [event.step for event in public_history(connection, street.case(case))]
