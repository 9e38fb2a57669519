"""Caches SQL expressions, because building one often takes longer than running it.

The cache is separate for each workspace, that is, for the council's work and for that of the
National Assembly delegation.
"""

from collections.abc import Callable
from functools import lru_cache, wraps
from typing import Any

from office.kit.council.workspace import current_workspace

MAX_CACHED = 128  # for each function


def cached_sql[**Arguments, Expression](
    build: Callable[Arguments, Expression],
) -> Callable[Arguments, Expression]:
    """Cache a function that reads nothing but its arguments and the current workspace.

    Only the expression is kept, never its rows. Callers must not change what they get.
    An expression among the arguments counts by its identity.
    """

    @lru_cache(MAX_CACHED)
    def in_workspace(_workspace: str, *args: Any, **kwargs: Any) -> Expression:
        return build(*args, **kwargs)

    @wraps(build)
    def wrapper(*args: Any, **kwargs: Any) -> Expression:
        return in_workspace(current_workspace(), *args, **kwargs)

    return wrapper
