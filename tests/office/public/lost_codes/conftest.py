"""The inbox is filled through the real portal."""

from tests.portal.conftest import public, street
from tests.portal.contact.conftest import citizen, house

__all__ = ["citizen", "house", "public", "street"]
