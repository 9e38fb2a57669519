"""The council of the voters' messages."""

from tests.office.public.delegate_messages.conftest import council, office

__all__ = ["council", "office"]
