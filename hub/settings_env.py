"""Read settings from environment variables, and detect misspelt ones."""

import re
from collections.abc import Mapping
from difflib import get_close_matches
from typing import Any

from hub.settings_check import PREFIX, RawSetting, SettingSource

UNPREFIXED = ("DATABASE_URL", "REDIS_URL")  # conventional names, accepted without the prefix
KEY_VARIABLE = f"{PREFIX}DOORS_KEY"  # read separately: a key is never in the settings file
# Kubernetes sets such variables in every container if a service is called nghitruong.
FOREIGN = re.compile(rf"{PREFIX}(SERVICE|PORT)_")
RESEMBLES = re.compile("NGHI|TRUONG")
MIN_SIMILARITY = 0.85


def read_environment(
    environment: Mapping[str, str], defaults: Mapping[str, Any]
) -> dict[str, RawSetting]:
    """Return the environment's settings, plus misspelt variables under their own names.

    An empty variable counts as unset, unless the setting's default is an empty string.
    """
    names = {name: name.lower() for name in UNPREFIXED}
    names |= {f"{PREFIX}{name.upper()}": name for name in defaults}
    settings = {
        setting: RawSetting(environment[variable], SettingSource(variable))
        for variable, setting in names.items()
        if variable in environment and (environment[variable] or defaults[setting] == "")
    }
    if "language" in settings:  # accept a locale, such as en_GB.UTF-8
        language = re.split(r"[_.-]", str(settings["language"].value).lower())[0]
        settings["language"] = settings["language"]._replace(value=language)
    return settings | _misspelt(environment, {*names, KEY_VARIABLE})


def _misspelt(environment: Mapping[str, str], valid_names: set[str]) -> dict[str, RawSetting]:
    """Return unknown variables that have our prefix or resemble one of our names."""
    return {
        variable: RawSetting(None, SettingSource(variable))
        for variable in sorted(environment.keys() - valid_names)
        if _is_meant_for_us(variable.upper(), valid_names)
    }


def _is_meant_for_us(variable: str, valid_names: set[str]) -> bool:
    if variable.startswith(PREFIX):
        return not FOREIGN.match(variable)
    return bool(
        RESEMBLES.search(variable) and get_close_matches(variable, valid_names, 1, MIN_SIMILARITY)
    )
