"""The centre counts what happens in the street."""

from tests.office.feedback.conftest import street

__all__ = ["street"]
