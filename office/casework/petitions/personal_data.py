"""The check for personal data that a citizen's words pass whenever staff enter or change them.

A part of a text is flagged if it looks like personal data. A flagged part is stored or sent only if
somebody confirms it with a tick. `known` is the wording that is being changed: its flagged parts
are not asked about again.
"""

from collections.abc import Iterable, Mapping

from hub.errors import UserError
from office.kit.forms import Field
from office.text.privacy.detection import is_confirmed, segments
from office.text.privacy.forms import ScreenedForm


def unchecked(texts: Iterable[str], known: str = "") -> list[str]:
    return [
        text
        for text in texts
        if any(part.kind and part.text not in known for part in segments(text))
    ]


def require_checked(texts: Iterable[str], sent: Mapping[str, str], known: str = "") -> None:
    if not is_confirmed(unchecked(texts, known), sent):
        raise UserError("privacy.unconfirmed")


class CheckedForm(ScreenedForm):
    """A form that refuses new flagged parts without the tick. Its stored values are known."""

    def screened_fields(self) -> list[Field]:
        return [
            field
            for field in super().screened_fields()
            if unchecked([field.data or ""], field.object_data or "")
        ]
