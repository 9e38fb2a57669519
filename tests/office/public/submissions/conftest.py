"""The office beside a portal that takes notes."""

from tests.portal.conftest import public, street
from tests.portal.receipts.conftest import notes

__all__ = ["notes", "public", "street"]
