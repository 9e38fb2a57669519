"""Validate settings, reporting every problem with its source and the allowed values."""

import re
from collections.abc import Iterable, Mapping
from difflib import get_close_matches
from pathlib import Path
from types import MappingProxyType
from typing import Any, NamedTuple, get_type_hints

import msgspec
from msgspec import Struct, inspect

from hub.catalogue import catalogue, text
from hub.catalogue.errors import describe_os_error

PREFIX = "NGHITRUONG_"  # of environment variables
INTERNAL_FIELDS = ("pinned", "stored")  # of `Settings`; nobody can set them
MIN_SIMILARITY = 0.6


class SettingSource(NamedTuple):
    """A setting's source: a variable, an option or a line of the file."""

    name: str
    file: str = ""
    line: int = 0

    def describe(self, language: str) -> str:
        """Describe the source."""
        line = text(language, "cli.setting_place", file=self.file, line=self.line)
        return ", ".join(filter(None, (line if self.file else "", self.name)))


class RawSetting(NamedTuple):
    """An unvalidated value and its source."""

    value: object
    source: SettingSource


class SettingProblem(NamedTuple):
    """One problem, as a catalogue key and its values."""

    key: str
    source: SettingSource
    values: Mapping[str, object] = MappingProxyType({})

    def describe(self, language: str) -> str:
        """Describe the problem. The text never includes a secret."""
        values = {
            name: describe_os_error(language, value) if isinstance(value, OSError) else value
            for name, value in self.values.items()
        }
        return text(language, self.key, where=self.source.describe(language), **values)


class BadSettings(Exception):
    """The settings can't be used; the text says which, where and why."""

    def __init__(self, *problems: SettingProblem | str) -> None:
        super().__init__(*problems)
        self.problems = problems

    def describe(self, language: str) -> str:
        """Describe all problems in one sentence."""
        return "; ".join(
            item if isinstance(item, str) else item.describe(language) for item in self.problems
        )

    def __str__(self) -> str:
        return self.describe("en")


def validate_settings(
    kind: type[Struct], raw: Mapping[str, RawSetting], data: Path
) -> dict[str, Any]:
    """Convert raw settings to their types. Raise BadSettings with all problems found."""
    hints = get_type_hints(kind, include_extras=True)
    types = {name: hint for name, hint in hints.items() if name not in INTERNAL_FIELDS}
    values = dict[str, Any]()
    problems = list[SettingProblem]()
    for name, (value, source) in raw.items():
        if name not in types:
            problems.append(_unknown(name, source, types))
            continue
        if name == "data_dir":  # set by --data; any other source must agree
            same = Path(str(value)).absolute() == data.absolute()
            problems += () if same else (SettingProblem("cli.setting_data_dir", source),)
            continue
        candidate = _coerce(value, inspect.type_info(types[name]))
        try:
            values[name] = msgspec.convert(candidate, types[name], strict=False)
        except msgspec.ValidationError:
            problems.append(_invalid(name, RawSetting(candidate, source), types[name]))
    if problems:
        raise BadSettings(*problems)
    return values


def _unknown(name: str, source: SettingSource, names: Iterable[str]) -> SettingProblem:
    """Report an unknown setting, and suggest the closest name."""
    # A variable's own prefix may be what is misspelt.
    stem = name if source.file else name.upper().partition("NG_")[2] or name
    snake_case = re.sub(r"\W|(?<=[a-z])(?=[A-Z])", "_", stem).lower()
    matches = get_close_matches(snake_case, names, 1, MIN_SIMILARITY)
    if not matches:
        return SettingProblem("cli.setting_unknown", source)
    candidate = matches[0] if source.file else f"{PREFIX}{matches[0].upper()}"
    return SettingProblem("cli.setting_meant", source, {"nearest": candidate})


def _coerce(value: object, expected: inspect.Type) -> object:
    """Split a comma-separated string if a list is expected, and take `3` for the choice `"3"`."""
    if isinstance(expected, inspect.LiteralType) and str(value) in expected.values:
        return str(value)
    if isinstance(value, str) and isinstance(expected, inspect.VarTupleType | inspect.TupleType):
        return [item.strip() for item in value.split(",") if item.strip()]
    return value


def _invalid(name: str, raw: RawSetting, kind: object) -> SettingProblem:
    """Report an invalid value, or the first invalid item of a list."""
    value = raw.value
    expected = inspect.type_info(kind)
    if isinstance(expected, inspect.VarTupleType) and isinstance(value, list):
        if not value:
            return SettingProblem("cli.setting_empty", raw.source)
        value = _first_invalid(value, kind)
        expected = expected.item_type
    key, values = _describe_type(expected)
    if f"cli.setting_{name}" in catalogue("en"):
        key = f"cli.setting_{name}"
    return SettingProblem(key, raw.source, {"value": value, **values})


def _first_invalid(values: list[object], kind: Any) -> object:
    for value in values:
        try:
            msgspec.convert([value], kind, strict=False)
        except msgspec.ValidationError:
            return value
    return values


def _describe_type(kind: inspect.Type) -> tuple[str, dict[str, object]]:
    """Return the catalogue key and values that describe a valid value of this type."""
    match kind:
        case inspect.IntType(ge=minimum, le=maximum) | inspect.FloatType(ge=minimum, le=maximum):
            return "cli.setting_number", {"least": minimum, "most": maximum}
        case inspect.BoolType():
            return "cli.setting_switch", {}
        case inspect.LiteralType(values=values):
            return "cli.setting_choice", {"choices": ", ".join(map(str, values))}
        case inspect.StrType():
            return "cli.setting_text", {}
    return "cli.setting_list", {}
