"""The form for one group of stored settings.

A setting is fixed if the server's own configuration decides it, so that the form cannot change it.
A secret, such as a password, is never shown. It is tied to its destination, the settings that name
its server, and must be typed again when those change.
"""

import re
from typing import Any

from msgspec import Struct

from db.engine import write
from hub.addresses import in_networks
from hub.auth.policy import LEVELS, RULES
from hub.catalogue import text
from hub.errors import UserError
from hub.settings import AXIS_URLS, NETWORK_LISTS, is_unencrypted
from hub.web.requests import PageRequest
from office.administration.admin.log import log_action
from office.administration.admin.pages import is_open_demonstration
from office.kit.connections.tables import connection_status
from office.kit.formats import format_number
from office.kit.stored_settings import store
from office.kit.stored_settings.allowed import (
    DEFAULTS,
    GROUPS,
    RANGES,
    SECRETS,
    SERVICE_URLS,
    choices,
    clean,
    fixed_names,
    without_credentials,
)
from office.kit.tabular.cells import tidy

# A setting that is useless without another.
REQUIRES = {
    "signing_smartca_url": "signing_smartca_id",
    "signing_mysign_url": "signing_mysign_id",
    "signing_mysign_id": "signing_mysign_profile",
    "smtp_host": "smtp_from",
    "smtp_password": "smtp_user",
    "exchange_url": "exchange_organ_id",
}


class SettingField(Struct, frozen=True, kw_only=True):
    name: str
    value: str  # always empty for a secret
    choices: dict[str, str]  # each value's catalogue key
    placeholder: str  # the security level's value, which an empty field takes
    error: str
    is_fixed: bool
    is_number: bool
    is_secret: bool
    is_set: bool
    is_lost: bool  # a stored secret that does not fit this key or destination


class SettingsForm:
    """Shows, checks and saves one group of settings.

    A field that was not submitted, or not edited, keeps the value that is stored now.
    """

    def __init__(self, request: PageRequest, group: str) -> None:
        self.group = group
        self.errors: dict[str, str] = {}
        self._request = request
        self._load()
        self._fixed = fixed_names(self.settings)

    @property
    def fields(self) -> list[SettingField]:
        return [self._field(name) for name in GROUPS[self.group]]

    def initial(self, name: str) -> str:
        return self._request.form.get(f"was:{name}", _format(getattr(self.settings, name)))

    def is_fixed_otherwise(self, name: str, values: tuple[str, ...]) -> bool:
        """Return whether a choice is fixed, and to none of these values."""
        return name in self._fixed and _format(getattr(self.settings, name)) not in values

    def save(self) -> bool:
        """Store and log the changes. Return False if a field has an error."""
        request = self._request
        changes = self._changes()
        self._check_together(changes)
        if self.errors:
            for name in SECRETS.keys() & changes.keys():
                if changes[name] != DEFAULTS[name]:
                    self._add_error(name, "admin.secret_again")
            return False
        if changes and is_open_demonstration(request):
            raise UserError("admin.open_demonstration")
        try:
            with write(request.site.office) as connection:
                store.save(connection, self.settings, changes)
                self._log(changes)
                # The results of other settings say nothing about these.
                stale = [group for group, names in GROUPS.items() if changes.keys() & names]
                connection.execute(
                    connection_status.delete().where(connection_status.c.name.in_(stale))
                )
        except ValueError:
            raise UserError("admin.key_missing") from None
        store.refresh(request.site.auth.settings, request.site.office)
        self._load()
        return True

    def _load(self) -> None:
        self._rows = store.read_rows(self._request.db)
        self.settings = store.with_stored(self._request.site.auth.settings, self._rows)

    def _changes(self) -> dict[str, Any]:
        changes = {}
        for name in GROUPS[self.group]:
            raw_value = self._edited_text(name)
            if raw_value is None:
                continue
            try:
                value = _parse(name, raw_value)
            except ValueError:
                self._add_invalid(name)
                continue
            if name in SECRETS or value != getattr(self.settings, name):
                changes[name] = value
        return changes

    def _edited_text(self, name: str) -> str | None:
        form = self._request.form
        raw_value = form.get(name)
        if name in self._fixed:
            return None
        if name in SECRETS:
            if raw_value and name != "smtp_password":  # a pasted key brings spaces along
                raw_value = raw_value.strip()
            return raw_value or ("" if f"forget:{name}" in form else None)
        return None if raw_value == self.initial(name) else raw_value

    def _check_together(self, changes: dict[str, Any]) -> None:
        """Add errors for values that do not fit each other, and drop a removed server's secret."""
        values = {name: getattr(self.settings, name) for name in GROUPS[self.group]} | changes
        for secret in (SECRETS.keys() & self.settings.stored & values.keys()) - changes.keys():
            destination = SECRETS[secret]
            if secret in REQUIRES and changes.get(REQUIRES[secret]) == "":
                changes[secret] = DEFAULTS[secret]  # a password goes with its user name
                continue
            if not changes.keys() & destination:
                continue
            if values[destination[0]]:
                self._add_error(secret, "admin.secret_moved")
            else:
                changes[secret] = DEFAULTS[secret]
        values |= changes
        for name, required in REQUIRES.items():
            if values.get(name) and not values[required] and changes.keys() & {name, required}:
                self._add_error(required, "parts.required")
        address = self._request.user.address
        if changes.get("admin_networks") and not in_networks(address, changes["admin_networks"]):
            self._add_error("admin_networks", "admin.own_address_missing", address=address)
        for name in values.keys() & AXIS_URLS:
            if is_unencrypted(values[name]) and not values["exchange_allow_http"]:
                self._add_error(name, "admin.exchange_plain_http")

    def _add_invalid(self, name: str) -> None:
        if name in NETWORK_LISTS:
            self._add_error(name, "admin.bad_networks")
            return
        if name not in RANGES:
            self._add_error(name, "admin.bad_url" if name in SERVICE_URLS else "admin.bad_value")
            return
        least, most = (format_number(self._request.user.language, end) for end in RANGES[name])
        self._add_error(name, "admin.bad_number", least=least, most=most)

    def _add_error(self, name: str, key: str, **values: str) -> None:
        self.errors.setdefault(name, text(self._request.user.language, key, **values))

    def _log(self, changes: dict[str, Any]) -> None:
        for name, value in changes.items():
            log_action(
                self._request,
                "admin.setting_changed",
                setting=f"admin.name_{name}",
                before=_for_log(name, getattr(self.settings, name)),
                after=_for_log(name, value),
            )

    def _field(self, name: str) -> SettingField:
        value = getattr(self.settings, name)
        is_fixed = name in self._fixed
        is_secret = name in SECRETS
        level = LEVELS[self.settings.security_level]
        shown = _without_credentials(name, value) if is_fixed else _format(value)
        if self.errors and not is_fixed:
            shown = self._request.form.get(name, shown)
        return SettingField(
            name=name,
            value="" if is_secret else shown,
            choices={choice: _choice_key(name, choice) for choice in choices(name)},
            placeholder=_format(getattr(level, name)) if name in RULES else "",
            error=self.errors.get(name, ""),
            is_fixed=is_fixed,
            is_number=name in RANGES,
            is_secret=is_secret,
            is_set=value != DEFAULTS[name],
            is_lost=is_secret and name in self._rows and name not in self.settings.stored,
        )


def _parse(name: str, raw_value: str) -> Any:
    """Parse a field. An empty one means the default."""
    if name not in SECRETS:
        raw_value = tidy(raw_value)
    if name in RANGES:
        raw_value = re.sub(r"[., ](?=[0-9]{3}\b)", "", raw_value)
    return clean(name, raw_value) if raw_value else DEFAULTS[name]


def _choice_key(name: str, value: str) -> str:
    return f"admin.level_{value}" if name == "security_level" else f"admin.choice_{value}"


def _format(value: object) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value or "")


def _without_credentials(name: str, value: object) -> str:
    return without_credentials(str(value)) if name in SERVICE_URLS else _format(value)


def _for_log(name: str, value: object) -> str:
    if name in SECRETS:
        return "–" if value == DEFAULTS[name] else "••••"
    if choices(name):
        return _choice_key(name, _format(value))
    return _without_credentials(name, value) or "–"
