"""The rules for staff accounts that follow from the security level and the settings."""

from msgspec import Struct, structs

from hub.settings import Settings

SHORTEST_LENGTH = 8
LENGTH_WITHOUT_PHONE = 14


class Policy(Struct, frozen=True, kw_only=True):
    """Each rule has a setting of the same name. 0 means that the rule is off."""

    password_kinds: int = 0
    password_history: int = 0  # counts the present password
    password_days: int = 0
    admin_password_days: int = 0
    lockout_tries: int = 0
    lockout_minutes: int = 12 * 60
    idle_minutes: int = 0
    admin_confirm_minutes: int = 15
    dormant_days: int = 0


_LEVEL_2 = Policy(
    password_kinds=4,
    password_history=1,
    password_days=180,
    admin_password_days=60,
    lockout_tries=5,
    idle_minutes=15,
    admin_confirm_minutes=5,
    dormant_days=45,
)
LEVELS = {
    "none": Policy(),
    "2": _LEVEL_2,
    "3": structs.replace(_LEVEL_2, password_history=10, password_days=90),
}
RULES = Policy.__struct_fields__
_MINIMUMS = frozenset({"password_kinds", "password_history", "lockout_minutes"})


def policy_of(settings: Settings) -> Policy:
    """Return the rules in force: the level's, with the single values that are set."""
    overrides = {name: value for name in RULES if (value := getattr(settings, name))}
    return structs.replace(LEVELS[settings.security_level], **overrides)


def password_length(settings: Settings) -> int:
    """Return the shortest password allowed. A level asks for more if no phone is required."""
    if settings.has_security_level and not settings.totp_required:
        return max(settings.password_length, LENGTH_WITHOUT_PHONE)
    return settings.password_length


def requires_fresh_sign_on(settings: Settings) -> bool:
    """Return whether an identity provider must prove that it has just asked for credentials."""
    return bool(policy_of(settings).idle_minutes)  # every level has an idle limit


def weaker_than_level(settings: Settings) -> list[str]:
    """Return the names of the account rules that ask for less than the chosen level does."""
    if not settings.has_security_level:
        return []
    level, actual = LEVELS[settings.security_level], policy_of(settings)

    def is_weaker(name: str) -> bool:
        asked, value = getattr(level, name), getattr(actual, name)
        return bool(value < asked if name in _MINIMUMS else value > asked)

    is_short = password_length(settings) < SHORTEST_LENGTH
    return [*filter(is_weaker, RULES), *(["password_length"] if is_short else [])]
