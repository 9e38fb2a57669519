"""The remarks that tell a clerk of hidden content."""

import re
from collections.abc import Collection, Iterable, Mapping
from typing import Any, Literal

from msgspec import convert

from office.sessions.documents.content import Hidden, Remark, page_list

SIGNED_COPY = Remark("redaction.signed_copy")
SIGNED_AUTHOR = Remark("redaction.signed_author")
PICTURES = Remark("redaction.removed_pictures")
UNCHECKED = Remark("redaction.unchecked")
_HIDDEN = r"(pipeline|redaction)\.(removed_|found_|signed_copy)"

StoredRemarks = Iterable[Mapping[str, Any]]


def describe(
    verb: Literal["removed", "found"], kinds: Iterable[Hidden], pages: Collection[int]
) -> list[Remark]:
    """Return a remark for each kind of hidden content, and one for the pages that hide text.

    The author's name and what pictures hide get no remark, because most files have them.
    """
    on_pages = [Remark(f"redaction.{verb}_text", {"pages": page_list(pages)})] if pages else []
    return on_pages + [
        Remark(f"redaction.{verb}_{hidden}")
        for hidden in kinds
        if hidden not in (Hidden.AUTHOR, Hidden.PICTURES)
    ]


def hidden_content(remarks: StoredRemarks) -> list[Remark]:
    return _matching(remarks, _HIDDEN)


def warnings(remarks: StoredRemarks) -> list[Remark]:
    return _matching(remarks, rf"redaction\.|{_HIDDEN}")


def audit_findings(remarks: StoredRemarks) -> list[Remark]:
    return _matching(remarks, r"redaction\.found_")


def still_hides(remarks: StoredRemarks) -> bool:
    """Return whether a rendition is from before files were cleaned, and has hidden content."""
    return bool(audit_findings(remarks))


def _matching(remarks: StoredRemarks, pattern: str) -> list[Remark]:
    return [convert(remark, Remark) for remark in remarks if re.match(pattern, remark["key"])]
