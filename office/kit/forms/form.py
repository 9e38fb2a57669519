"""A translated form that detects concurrent edits."""

from collections.abc import Mapping
from typing import Any, cast

import wtforms
from starlette.datastructures import ImmutableMultiDict

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.edit_conflicts import merged_ticks
from office.kit.fingerprints import fingerprint_of
from office.kit.forms.fields import CheckboxesField, Field


class Form(wtforms.Form):
    """The base form. `sent` is the submitted data, and `stored` the current row.

    The page carries a fingerprint of each initial value. An untouched field takes the stored value.
    A field that two users changed differently gets an error that shows both values.
    Of a list of ticks, each user's changes are kept.
    """

    def __init__(
        self,
        language: str,
        sent: Mapping[str, str] | None = None,
        stored: Mapping[Any, Any] | None = None,
    ) -> None:
        self.language = language
        self._sent = dict(sent or {})
        self._stored = stored
        # The button beside a suggested correction sends `use=FIELD:VALUE`.
        name, _, suggestion = self._sent.get("use", "").partition(":")
        formdata = None if sent is None else ImmutableMultiDict(self._sent | {name: suggestion})
        super().__init__(formdata, data=stored)

    @property
    def fields(self) -> dict[str, Field]:
        return cast("dict[str, Field]", self._fields)

    def accepted(self) -> bool:
        """Validate, and return whether to save.

        A request that only applies a suggestion or checks a field on blur is never saved.
        """
        if self._stored is not None:
            for field in self.fields.values():
                self._merge(field)
        return self.validate() and not {"use", "check"} & self._sent.keys()

    def mark(self, field: Field) -> str:
        """Return what the page sends back as `was:NAME`, to tell which value the user started from.

        That is a fingerprint of the stored value, or for checkboxes the stored ticks. After input
        that could not be parsed, the fingerprint that was sent stays, because nothing was merged.
        """
        if isinstance(field, CheckboxesField):
            return field.format(field.object_data)
        unparsed = field.process_errors and field.theirs is None
        stored = _fingerprint(field, field.object_data)
        return self._sent.get(f"was:{field.name}", stored) if unparsed else stored

    def _merge(self, field: Field) -> None:
        if isinstance(field, CheckboxesField):
            ticked = merged_ticks(self._sent, field.name, field.data, field.object_data or ())
            field.data = tuple(sorted(ticked))
            return
        initial = self._sent.get(f"was:{field.name}")
        mine = _fingerprint(field, field.data)
        theirs = _fingerprint(field, field.object_data)
        if field.process_errors or theirs in (initial, mine):
            return
        if mine == initial:
            field.process(None, field.object_data)
            field.raw_data = None
        else:
            field.theirs = field.format(field.object_data)
            field.process_errors = [text(self.language, "parts.changed_meanwhile")]


def with_ticks(request: PageRequest, *names: str) -> dict[str, str] | None:
    """Return the submitted form, if any, with all values of these `CheckboxesField`s."""
    ticked = {name: "\n".join(request.form_lists.get(name, ())) for name in names}
    return request.form | ticked if request.form else None


def _fingerprint(field: Field, value: object) -> str:
    return fingerprint_of(field.tidy(field.format(value)))
