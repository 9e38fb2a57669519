"""The child process that converts a model. It prints nothing, or a refusal as JSON."""

import errno
import json
import sys
from pathlib import Path

from hub.errors import UserError
from office.kit.priority import lower_priority


def main(purpose: str, source: str, target: str) -> None:
    """Convert a model and try it out, at low priority."""
    lower_priority()
    try:
        from office.text.ml_models.conversion.convert import convert, try_out

        convert(purpose, Path(source), Path(target))
        try_out(purpose, Path(target))
    except Exception as error:  # the libraries raise all kinds
        refusal = _explain(error)
        print(json.dumps([refusal.reason, refusal.values]))


def _explain(error: Exception) -> UserError:
    match error:
        case UserError():
            return error
        case ImportError():
            return UserError("ml_models.no_library")
        case MemoryError():
            return UserError("ml_models.conversion_stopped")
        case OSError(errno=errno.ENOSPC | errno.EDQUOT):
            return UserError("files.no_room")
    return UserError("ml_models.does_not_run", detail=f"{type(error).__name__}: {error}"[:200])


if __name__ == "__main__":
    main(*sys.argv[1:])
