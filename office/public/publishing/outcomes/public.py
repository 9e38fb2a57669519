"""What the portal may read of the reports' files."""

import re
from collections.abc import Callable
from typing import Any

from sqlalchemy import Connection

from office.public.publishing.conclusions.public import CONCLUSIONS, conclusion
from office.public.publishing.editions import HEADS
from office.public.publishing.outcomes.proofs import Proof
from office.public.publishing.petitions.public import course
from office.public.publishing.petitions.shapes import PETITIONS
from office.public.publishing.promises.public import promise
from office.public.publishing.promises.shapes import PROMISES
from office.public.publishing.resolutions.public import resolution
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from office.public.publishing.tables import edition_files, editions

_READERS: dict[str, Callable[..., Any]] = {
    RESOLUTIONS: resolution,
    PROMISES: promise,
    CONCLUSIONS: conclusion,
    PETITIONS: lambda *which: (result := course(*which)) and result.petition,
}


def proof(connection: Connection, file: str, now: int) -> Proof | None:
    """Return the proof with this file's digest, if a public version of something holds it.

    Each kind's own reader says whether a version is public.
    """
    if not re.fullmatch("[0-9a-f]{64}", file):
        return None
    holding = HEADS.join(edition_files).where(edition_files.c.file == file, editions.c.version > 0)
    holding = holding.where(editions.c.kind.in_(_READERS)).order_by(editions.c.id.desc())
    for head in connection.execute(holding).all():
        public = _READERS[head.kind](connection, head.key, now, head.version)
        statements = [entry.report for entry in (public.tasks if public else ()) if entry.report]
        statements += getattr(public, "answers", ())
        if results := [
            entry for report in statements for entry in report.proofs if entry.file == file
        ]:
            return results[0]  # type: ignore[no-any-return]
    return None
