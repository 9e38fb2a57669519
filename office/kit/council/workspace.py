"""Whose work the running page or job does: the council's or the National Assembly delegation's.

One office serves both bodies and keeps their data apart. The workspace names the current body.
"""

from collections.abc import Callable
from contextvars import copy_context

from hub.catalogue import delegation_wording

COUNCIL_WORK = "council"
DELEGATION_WORK = "delegation"


def for_delegation() -> bool:
    return delegation_wording.get()


def current_workspace() -> str:
    """Return the current workspace: the council's, unless `call_in_workspace` has set the other."""
    return DELEGATION_WORK if for_delegation() else COUNCIL_WORK


def workspace_key(name: str) -> str:
    return f"{DELEGATION_WORK}/{name}" if for_delegation() else name


def call_in_workspace[*Arguments, Result](
    workspace: str, function: Callable[[*Arguments], Result], *args: *Arguments
) -> Result:
    context = copy_context()
    context.run(delegation_wording.set, workspace == DELEGATION_WORK)
    return context.run(function, *args)
