"""The hook that tells which incoming papers are being worked on."""

from typing import Any

from sqlalchemy import Select

from office.kit.hooks import Hook, Reach

# The subjects on which a slice has open work.
OPEN_SUBJECTS: Hook[Select[Any]] = Hook(Reach.ACTIVE)
