"""Re-exports the table of the council's look and profile, which `office.kit` defines.

This package's migrations create it.
"""

from office.kit.council.tables import looks

__all__ = ["looks"]
