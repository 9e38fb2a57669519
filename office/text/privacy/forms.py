"""Holds back a typed text until its writer has seen the personal data in it.

The tick is the checkbox with which the writer confirms those parts.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from hub.catalogue import text
from office.kit.forms import Field, Form, LongTextField, TextField
from office.text.privacy.detection import flagged_kinds, is_confirmed
from office.text.privacy.readers import Reader


class ScreenedForm(Form):
    """A form whose texts others will read. It refuses flagged personal data without the tick.

    Every text field is screened unless `unscreened` names it, so a new field cannot be forgotten.
    The macro `warning` draws the tick for `texts`.
    """

    unscreened: Sequence[str] = ()
    beside: Sequence[str] = ()  # other texts that the same tick confirms

    def screened_fields(self) -> list[Field]:
        typed = (
            field for field in self.fields.values() if isinstance(field, TextField | LongTextField)
        )
        return [field for field in typed if field.name not in self.unscreened]

    @property
    def texts(self) -> list[str]:
        """All the texts that the tick confirms."""
        return [*(field.data or "" for field in self.screened_fields()), *self.beside]

    def validate(self, extra_validators: Any = None) -> bool:
        """Validate the fields, and reject flagged ones unless the tick confirms them."""
        is_valid = super().validate(extra_validators)
        # A field that is checked on leaving it has no tick beside it yet.
        if "check" in self._sent or is_confirmed(self.texts, self._sent):
            return is_valid
        flagged = [field for field in self.screened_fields() if flagged_kinds([field.data or ""])]
        for field in flagged:
            field.errors = field.errors or [text(self.language, "privacy.unconfirmed_field")]
        return is_valid and not flagged


def may_send(form: Form, name: str, sent: Mapping[str, str], reader: Reader | None = None) -> bool:
    """Return whether a valid form's field may be sent. If not, add an error to the field.

    It may if nothing in it is flagged, if the flagged parts are confirmed, or if the `reader` gave
    them themselves. The macro `before_sending` draws the tick.
    """
    typed = form[name].data
    if is_confirmed([typed], sent) or (reader and reader.checked(typed) == typed):
        return True
    form[name].errors = [text(form.language, "privacy.unconfirmed_answer")]
    return False
