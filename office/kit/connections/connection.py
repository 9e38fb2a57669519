"""The type with which a feature package declares an outside service, in `Slice.connections`."""

from collections.abc import Callable, Mapping

from msgspec import Struct
from sqlalchemy import Engine

from hub.settings import Settings
from hub.web.requests import PageRequest


class ServiceConnection(Struct, frozen=True, kw_only=True):
    """An outside service, shown at `/office/admin/connections/NAME`.

    Its settings are `GROUPS[name]` of `office.kit.stored_settings.allowed`. Each needs the words
    `admin.name_SETTING` and `admin.hint_SETTING`, and each value of a `Literal` needs
    `admin.choice_VALUE`.
    """

    name: str
    title: str  # a catalogue key
    about: str  # the same: what it is for in one sentence, which the list shows, then advice
    is_set_up: Callable[[Settings], bool]  # these two get the settings with their secrets
    # Raises `UserError`; the caller records the result. None if only a browser can test it.
    test: Callable[[Engine, Settings], object] | None
    # Settings that are shown only for some values of a choice: {"x_secret": ("x_kind", ("a",))}.
    shown_if: Mapping[str, tuple[str, tuple[str, ...]]] = {}
    template: str = ""  # included below the form, with the result of `load` as `extra`
    load: Callable[[PageRequest, Settings], object] | None = None
