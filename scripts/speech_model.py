"""Converts a Whisper model into a folder for `speech_model`, without PyTorch.

Usage: python scripts/speech_model.py SOURCE TARGET. `nghitruong models install` does this itself.
"""

import sys
from pathlib import Path

from hub.catalogue import text
from hub.errors import UserError
from office.text.ml_models.conversion.convert import convert as convert_model
from office.text.ml_models.files import missing_files


def convert(source: Path, target: Path) -> None:
    if missing := missing_files(source, "speech"):
        sys.exit(f"{source} lacks {', '.join(missing)}")
    if source.resolve() == target.resolve():
        sys.exit("the target must be another folder")
    try:
        convert_model("speech", source, target)
    except UserError as error:
        sys.exit(text("en", error.reason, **error.values))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    convert(*map(Path, sys.argv[1:]))
