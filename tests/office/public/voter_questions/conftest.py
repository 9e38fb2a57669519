"""The same council as for messages to delegates."""

from tests.office.public.delegate_messages.conftest import council, office, user

__all__ = ["council", "office", "user"]
