"""Which settings may be stored, and with which values.

None names a program, a path or a socket. None decides whether the hub starts or where it listens.
`nghitruong reset-administrator` lets in an administrator whom the security level shuts out.
"""

import re
from functools import cache
from ipaddress import ip_address
from typing import Any, Literal, get_args, get_origin, get_type_hints
from urllib.parse import urlsplit

import msgspec

from hub.addresses import is_network_list
from hub.auth.policy import RULES
from hub.settings import NETWORK_LISTS, Settings

# Each group is one form.
GROUPS = {
    "mail": (
        "smtp_host",
        "smtp_from",
        "smtp_security",
        "smtp_port",
        "smtp_user",
        "smtp_password",
        "smtp_per_day",
    ),
    "zalo": (
        "zalo_app_id",
        "zalo_secret",
        "zalo_template_id",
        "zalo_per_day",
        "zalo_oauth_url",
        "zalo_api_url",
    ),
    "general": ("language", "file_limit_mb"),
    "security": ("security_level", *NETWORK_LISTS, *RULES),
    "sign_in": (
        "password_length",
        "pin_length",
        "pin_on_bound_tablets",
        "staff_session_hours",
        "seat_session_hours",
        "offline_hours",
        "display_session_days",
        "set_up_link_hours",
    ),
    "sso": ("oidc_issuer", "oidc_client_id", "oidc_client_secret", "oidc_name"),
    "portal": ("portal_origin", "broadcast", "broadcast_viewers", "broadcast_pictures"),
    "signing_plugin": ("signing_plugin", "signing_plugin_url"),
    "signing": (
        "signing_seal_name",
        "signing_token_port",
        "signing_remote_url",
        "signing_time_url",
        "signing_long_term",
    ),
    "smartca": (
        "signing_smartca_url",
        "signing_smartca_id",
        "signing_smartca_secret",
        "signing_smartca_test_user",
    ),
    "mysign": (
        "signing_mysign_url",
        "signing_mysign_id",
        "signing_mysign_secret",
        "signing_mysign_profile",
        "signing_mysign_async",
        "signing_mysign_test_user",
    ),
    "remote_signing": ("signing_remote_url",),
    "time_stamps": ("signing_time_url",),
    "exchange": (
        "exchange_organ_id",
        "exchange_protocol",
        "exchange_url",
        "exchange_allow_http",
        "exchange_token",
        "exchange_system_id",
        "exchange_client_id",
        "exchange_secret",
        "exchange_token_url",
        "exchange_username",
        "exchange_password",
        "exchange_paths",
        "exchange_scopes",
    ),
    "sms": ("sms_url", "sms_header", "sms_body", "sms_accepted", "sms_per_day"),
    "syslog": ("syslog_host", "syslog_port"),
}
DEFAULTS = {name: getattr(Settings(), name) for names in GROUPS.values() for name in names}
# Each secret, with the settings that say where it is sent.
SECRETS = {
    "oidc_client_secret": ("oidc_issuer",),
    "smtp_password": ("smtp_host", "smtp_port", "smtp_security"),
    "signing_smartca_secret": ("signing_smartca_url",),
    "signing_smartca_test_user": ("signing_smartca_url",),  # a citizen number
    "signing_mysign_secret": ("signing_mysign_url",),
    "signing_mysign_test_user": ("signing_mysign_url",),  # a citizen number
    "zalo_secret": ("zalo_oauth_url", "zalo_api_url"),
    "sms_header": ("sms_url",),
    "sms_body": ("sms_url",),  # many gateways take their key in the body
    "exchange_token": ("exchange_url",),
    "exchange_secret": ("exchange_url", "exchange_token_url"),
    "exchange_password": ("exchange_token_url",),
}
SERVICE_URLS = (
    "signing_mysign_url",
    "signing_smartca_url",
    "oidc_issuer",
    "signing_remote_url",
    "signing_time_url",
    "exchange_url",
    "exchange_token_url",
    "sms_url",
    "zalo_oauth_url",
    "zalo_api_url",
)
# Some are narrower than in the settings file.
RANGES = {
    "smtp_port": (0, 65_535),
    "syslog_port": (1, 65_535),
    "file_limit_mb": (1, 8192),
    "password_length": (8, 64),
    "password_kinds": (0, 4),
    "password_history": (0, 24),
    "password_days": (0, 3650),
    "admin_password_days": (0, 3650),
    "lockout_tries": (0, 1000),
    "lockout_minutes": (0, 43_200),
    "idle_minutes": (0, 10_080),
    "admin_confirm_minutes": (0, 60),
    "dormant_days": (0, 3650),
    "pin_length": (4, 12),
    "staff_session_hours": (1, 168),
    "seat_session_hours": (4, 168),
    "offline_hours": (1, 720),
    "display_session_days": (1, 3650),
    "set_up_link_hours": (1, 336),
    "broadcast_viewers": (1, 100_000),
    "broadcast_pictures": (1, 100_000),
    "signing_mysign_async": (1, 2),
    "signing_token_port": (0, 65_535),
    "smtp_per_day": (1, 1_000_000),
    "sms_per_day": (1, 1_000_000),
    "zalo_per_day": (1, 1_000_000),
}
MAX_LENGTH = 2000
# The last label begins with a letter: a resolver reads "127.1" and "0x7f000001" as addresses.
_HOST_NAME = re.compile(r"([a-z0-9_-]{1,63}\.){0,10}[a-z][a-z0-9-]{0,62}", re.I | re.A)


def clean(name: str, raw_value: object) -> Any:
    """Convert a value to its setting's type, or raise ValueError if it may not be stored."""
    if name not in DEFAULTS:
        raise ValueError(name)
    try:
        value = msgspec.convert(raw_value, _types()[name], strict=False)
    except msgspec.ValidationError:
        raise ValueError(name) from None
    if name in RANGES and not RANGES[name][0] <= value <= RANGES[name][1]:
        raise ValueError(name)
    if value and isinstance(value, str) and not _is_valid_text(name, value):
        raise ValueError(name)
    return value


def choices(name: str) -> tuple[str, ...]:
    kind = _types()[name]
    if kind is bool:
        return ("true", "false")
    return get_args(kind) if get_origin(kind) is Literal else ()


def fixed_names(settings: Settings) -> set[str]:
    """Return the settings that cannot be changed from the browser.

    The file, the environment or the command line decides these. If it sets a secret, the address to
    which that is sent is fixed too.
    """
    changed = {name for name, default in DEFAULTS.items() if getattr(settings, name) != default}
    fixed = (changed - settings.stored) | settings.pinned
    for secret, destination in SECRETS.items():
        if secret in fixed & changed:  # nobody may send it elsewhere
            fixed.update(destination)
    if settings.exchange_folder:
        fixed.add("exchange_url")
    return fixed


def without_credentials(url: str) -> str:
    """Return a URL without its user, password and query. Some gateways take their key there."""
    return re.sub(r"(?<=//)[^/]*(?=@)|(?<=\?).+", "…", url)


def _is_valid_text(name: str, value: str) -> bool:
    """Return whether a setting may store this text. Hosts and URLs have further rules."""
    if len(value) > MAX_LENGTH or not value.isprintable():
        return False
    if name in NETWORK_LISTS:
        return is_network_list(value)
    if name == "smtp_host":
        return _is_host(value, allow_loopback=True)
    if name == "syslog_host":
        return _is_host(value, allow_loopback=False)
    if name == "smtp_user":
        return value.isascii()
    if name not in (*SERVICE_URLS, "portal_origin"):
        return True
    url = urlsplit(value)
    is_origin = name == "portal_origin"
    if "@" in url.netloc or url.port == 0 or url.fragment or (is_origin and url.query):
        return False
    return value.isascii() and _is_host(url.hostname or "", allow_loopback=is_origin)


def _is_host(host: str, *, allow_loopback: bool) -> bool:
    """Return whether a text is a host name or an address that a setting may name.

    Link-local, multicast and unspecified addresses are always refused.
    """
    try:
        address = ip_address(host)
    except ValueError:
        is_loopback = host.rpartition(".")[2] == "localhost"
        return bool(_HOST_NAME.fullmatch(host)) and (allow_loopback or not is_loopback)
    address = getattr(address, "ipv4_mapped", None) or address
    if address.is_link_local or address.is_multicast or address.is_unspecified:
        return False
    return allow_loopback or not address.is_loopback


@cache
def _types() -> dict[str, Any]:
    return get_type_hints(Settings, include_extras=True)
