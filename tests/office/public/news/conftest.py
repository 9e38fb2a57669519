"""The portal on which approved articles are read."""

from tests.portal.conftest import public, street

__all__ = ["public", "street"]
