"""A form in the reader's language, which notices what a colleague saved meanwhile."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

import wtforms
from starlette.datastructures import ImmutableMultiDict

from hub.catalogue import text
from office.kit.form_marks import mark_of

if TYPE_CHECKING:
    from collections.abc import Mapping

    from office.kit.forms.fields import Field


class Form(wtforms.Form):
    """`sent` is what the browser sent, `stored` the row as it is now.

    The page carries a mark of each value that it began with. A field that was left alone takes
    the stored value; one that two people changed differently is an error that shows both texts.
    """

    def __init__(
        self,
        language: str,
        sent: Mapping[str, str] | None = None,
        stored: Mapping[Any, Any] | None = None,
    ) -> None:
        self.language, self._sent, self._stored = language, dict(sent or {}), stored
        name, _, suggestion = self._sent.get("use", "").partition(":")
        typed = None if sent is None else ImmutableMultiDict(self._sent | {name: suggestion})
        super().__init__(typed, data=stored)

    @property
    def fields(self) -> dict[str, Field]:
        return cast("dict[str, Field]", self._fields)

    def accepted(self) -> bool:
        """Validate, and say whether to save: taking a suggestion or leaving a field does not."""
        if self._stored is not None:
            for field in self.fields.values():
                self._merge(field)
        return self.validate() and not {"use", "check"} & self._sent.keys()

    def mark(self, field: Field) -> str:
        """Return the mark for the page; an unreadable text has yet to meet the stored one."""
        unread = field.process_errors and field.theirs is None
        stored = _mark(field, field.object_data)
        return self._sent.get(f"was:{field.name}", stored) if unread else stored

    def _merge(self, field: Field) -> None:
        began = self._sent.get(f"was:{field.name}")
        mine, theirs = _mark(field, field.data), _mark(field, field.object_data)
        if field.process_errors or theirs in (began, mine):
            return
        if mine == began:
            field.process(None, field.object_data)
            field.raw_data = None
        else:
            field.theirs = field.format(field.object_data)
            field.process_errors = [text(self.language, "parts.changed_meanwhile")]


def _mark(field: Field, value: object) -> str:
    return mark_of(field.tidy(field.format(value)))
