"""The citizens and the clerk of the feedback tests."""

from tests.office.casework.feedback.conftest import street

__all__ = ["street"]
