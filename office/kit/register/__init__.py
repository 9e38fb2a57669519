"""A whole register from a table and a form; `office/guests/` is the example."""

from office.kit.register.pages import register_slice
from office.kit.register.register import Register

__all__ = ("Register", "register_slice")
