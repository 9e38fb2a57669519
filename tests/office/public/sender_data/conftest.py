"""The office beside a portal whose inbox is switched on."""

from tests.portal.conftest import public, street
from tests.portal.contact.conftest import citizen, house

__all__ = ["citizen", "house", "public", "street"]
