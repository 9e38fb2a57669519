"""Read `settings.toml` leniently: any Unicode encoding, smart quotes and common slips."""

import json
import re
import tomllib
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from hub.settings_check import BadSettings, RawSetting, SettingProblem, SettingSource

# What word processors and web pages put in place of quotes and spaces.
_DOUBLE = "\u201c\u201d\u201e\u201f\u2033"
_SINGLE = "\u2018\u2019\u201a\u201b\u2032"
_TO_ASCII = str.maketrans(_DOUBLE + _SINGLE + "\xa0", '"' * 5 + "'" * 5 + " ")
_AT_LINE = re.compile(r"\(at line (\d+)")
_SETTING = re.compile(r"\s*([\w-]+)\s*[=:]\s*(.*?)\s*")
_COMMENT = re.compile(r"(^|\s+)#.*")
_UNDECODABLE = re.compile("[\udc80-\udcff]")  # undecodable bytes


def read_settings_file(file: Path, defaults: Mapping[str, Any]) -> dict[str, RawSetting]:
    """Return the file's settings with their line numbers; empty if there is no file."""
    try:
        content = file.read_bytes()
    except FileNotFoundError, NotADirectoryError:
        _refuse_other_names(file)
        return {}
    except OSError as error:
        raise BadSettings(
            SettingProblem("cli.setting_file", SettingSource(str(file)), {"error": error})
        ) from error
    lines = _decode(content).splitlines()
    values = _parse(file, lines, defaults)
    settings = {
        name: RawSetting(value, _source(file, lines, name)) for name, value in values.items()
    }
    undecodable = [
        setting.source for setting in settings.values() if _UNDECODABLE.search(str(setting.value))
    ]
    if undecodable:
        raise BadSettings(
            *(SettingProblem("cli.setting_letters", source) for source in undecodable)
        )
    return settings


def format_settings(values: Mapping[str, object]) -> bytes:
    """Return a settings file. JSON writes texts, numbers, flags and lists as TOML does."""
    lines = (f"{name} = {json.dumps(values[name], ensure_ascii=False)}\n" for name in values)
    return "".join(lines).encode()


def _refuse_other_names(file: Path) -> None:
    """Refuse a file that an editor saved with `.txt` or capitals, rather than ignore it."""
    names = {file.name, f"{file.name}.txt"}
    siblings = file.parent.iterdir() if file.parent.is_dir() else ()
    for other in siblings:
        if other.name.lower() in names:
            reason = {"wanted": file.name}
            raise BadSettings(
                SettingProblem("cli.setting_misnamed", SettingSource(str(other)), reason)
            )


def _decode(content: bytes) -> str:
    """Decode UTF-8 or UTF-16, with or without a byte order mark."""
    encoding = json.detect_encoding(content)
    return content.decode(encoding, "surrogateescape" if "utf-8" in encoding else "replace")


def _parse(file: Path, lines: list[str], defaults: Mapping[str, Any]) -> dict[str, Any]:
    """Parse the lines, repairing invalid ones where the intent is clear."""
    repaired = list(lines)
    while True:
        try:
            return tomllib.loads("\n".join(repaired))
        except tomllib.TOMLDecodeError as error:
            index = _error_line(error, repaired)
            if (fixed := _repair(repaired[index])) == repaired[index]:
                twice = "overwrite" in str(error)
                raise _syntax_error(file, index, lines[index], defaults, twice=twice) from error
            repaired[index] = fixed


def _error_line(error: tomllib.TOMLDecodeError, lines: list[str]) -> int:
    """Return the index of the failing line; at end of input, the last non-blank one."""
    if match := _AT_LINE.search(str(error)):
        return int(match[1]) - 1
    return max(number for number, line in enumerate(lines) if line.strip())


def _repair(line: str) -> str:
    """Rewrite `port: 8000`, `tls = True`, `host = 10.0.0.1` or `“vi”` as valid TOML."""
    line = line.translate(_TO_ASCII)
    match = _SETTING.fullmatch(line)
    if match is None:
        return line
    name, value = match.groups()
    bare = _COMMENT.sub("", value)
    if bare.lower() in ("true", "false"):
        return f"{name} = {bare.lower()}"
    if bare and bare[0] not in "\"'[{" and not re.fullmatch(r"[-+]?[\d_]+(\.\d+)?", bare):
        return f"{name} = {json.dumps(bare, ensure_ascii=False)}"
    return f"{name} = {value}"


def _syntax_error(
    file: Path, index: int, line: str, defaults: Mapping[str, Any], *, twice: bool
) -> BadSettings:
    """Report a bad line with a correct example. Never quote it: it may hold a secret."""
    match = _SETTING.match(line)
    name = match[1] if match and match[1] in defaults else "port"
    example = f"{name} = {json.dumps(defaults[name])}"
    source = SettingSource(match[1] if match else "", str(file), index + 1)
    key = "cli.setting_twice" if twice else "cli.setting_syntax"
    return BadSettings(SettingProblem(key, source, {"example": example}))


def _source(file: Path, lines: list[str], name: str) -> SettingSource:
    pattern = re.compile(rf"\s*[\"'\[]*{re.escape(name)}\b")
    line = next((number for number, text in enumerate(lines, 1) if pattern.match(text)), 1)
    return SettingSource(name, str(file), line)
