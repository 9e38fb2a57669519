"""The same citizen as for sessions."""

from tests.portal.sessions.conftest import reader

__all__ = ["reader"]
