"""The hooks by which other packages follow a session's documents."""

from collections.abc import Callable, Collection
from typing import Any

from sqlalchemy import Select

from office.kit.changes import Change
from office.kit.hooks import Hook, Reach

# Called inside the change that erases a file as a state secret, whether or not its item is one.
FILE_ERASED: Hook[Callable[[Change], None]] = Hook(Reach.SECRECY)
# Called with a session, an item and its parts, inside the change that marks it a state secret.
MADE_SECRET: Hook[Callable[[Change, int, Collection[str]], None]] = Hook(Reach.SECRECY)
# `session` and `item` of a meeting, with `plenary` and `draft` of the item that it appraises.
APPRAISED_ITEMS: Hook[Select[*tuple[Any, ...]]] = Hook()
# `unit`, `plenary` and `draft`: a committee, and the item that it is to appraise.
ASSIGNED_ITEMS: Hook[Select[*tuple[Any, ...]]] = Hook()
