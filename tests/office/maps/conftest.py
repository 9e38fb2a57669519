"""The citizens and the clerk of the feedback tests."""

from tests.office.feedback.conftest import street

__all__ = ["street"]
