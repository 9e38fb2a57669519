"""The centre counts what happens in the street."""

from tests.office.casework.feedback.conftest import street

__all__ = ["street"]
