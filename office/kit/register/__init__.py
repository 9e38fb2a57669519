"""Build a register from a table and a form: a list with forms, import, export and history.

See `office/sessions/guests/` for an example.
"""

from office.kit.register.register import Register
from office.kit.register.views import register_slice

__all__ = ("Register", "register_slice")
