"""Holds back an answer to a citizen until its writer has seen the personal data in it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from office.privacy.detection import is_confirmed

if TYPE_CHECKING:
    from collections.abc import Mapping

    from office.kit.forms import Form
    from office.privacy.readers import Reader


def may_send(form: Form, name: str, sent: Mapping[str, str], reader: Reader | None = None) -> bool:
    """Say whether a field of an accepted form needs no tick or has it. Otherwise give it an error.

    What a `reader` has given themselves needs none. The macro `before_sending` draws the tick.
    """
    typed = form[name].data
    if is_confirmed([typed], sent) or (reader and reader.checked(typed) == typed):
        return True
    form[name].errors = [text(form.language, "privacy.unconfirmed_answer")]
    return False
