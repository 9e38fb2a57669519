"""Makes docs/operate/settings.md from the types of the settings and the council's table."""

import json
from collections.abc import Iterator, Mapping

from msgspec import inspect, structs

from hub.catalogue import text
from hub.meeting.rules.setting_table import TABLE, Setting
from hub.settings import PREFIX, Settings
from hub.settings_check import INTERNAL_FIELDS
from hub.settings_env import UNPREFIXED
from office.kit.stored_settings.allowed import DEFAULTS
from scripts.reference.edition import Edition
from scripts.reference.pages import Row, Undocumented, require_same, written

NO_SETTINGS = ("data_dir", *INTERNAL_FIELDS)  # the folder is given by --data alone
UNITS = {"seconds": "s", "minutes": "min"}
SERVER_HEADS = ("Setting", "Variable", "Default", "Allowed", "Meaning", "Page")
COUNCIL_HEADS = ("Setting", "Default", "Allowed", "Chair only", "Meaning")
VIETNAMESE_NUMBERS = str.maketrans(",.", ".,")  # 65,535 is written 65.535


def page() -> str:
    """Return the English page."""
    return _page(Edition("settings"))


def vietnamese() -> str:
    """Return the Vietnamese page."""
    return _page(Edition.vietnamese("settings"))


def _page(edition: Edition) -> str:
    payload = written("settings")
    server = server_rows(payload["meanings"], payload["patterns"], edition)
    council = (_council_row(setting, edition) for setting in TABLE)
    return edition.page(
        server=edition.table(SERVER_HEADS, server), council=edition.table(COUNCIL_HEADS, council)
    )


def server_rows(
    meanings: Mapping[str, str], patterns: Mapping[str, str], edition: Edition
) -> Iterator[Row]:
    """Yield a row for each setting; `patterns` words those that a regular expression checks."""
    say = edition.say
    fields = [entry for entry in structs.fields(Settings) if entry.name not in NO_SETTINGS]
    require_same("settings", (entry.name for entry in fields), filter(meanings.get, meanings))
    for field in fields:
        name = field.name.upper()
        variables = f"`{PREFIX}{name}`" + (f" {say('or')} `{name}`" if name in UNPREFIXED else "")
        limits = allowed(inspect.type_info(field.type), patterns.get(field.name, ""), edition)
        default = f"`{json.dumps(field.default)}`"
        yield (
            f"`{field.name}`",
            variables,
            default,
            limits,
            say(meanings[field.name]),
            say("yes") if field.name in DEFAULTS else "",
        )


def allowed(kind: inspect.Type, pattern: str, edition: Edition) -> str:
    """Return in words which values a type takes."""
    say = edition.say
    match kind:
        case inspect.IntType(ge=least, le=most) | inspect.FloatType(ge=least, le=most):
            return _range(f"{least:,}", f"{most:,}", edition)
        case inspect.BoolType():
            return "`true`, `false`"
        case inspect.LiteralType(values=values):
            return ", ".join(f"`{value}`" for value in sorted(map(str, values)))
        case inspect.StrType() if pattern or not kind.pattern:
            return say(pattern or "text")
        case inspect.VarTupleType(item_type=inspect.StrType(pattern=None)):
            return say("list of texts")
        case inspect.VarTupleType(item_type=item, min_length=least):
            words = say("non-empty list, each {item}" if least else "list, each {item}")
            return words.format(item=allowed(item, pattern, edition))
        case inspect.TupleType(item_types=items) if all(entry == items[0] for entry in items):
            words = say("list of {count}, each {item}")
            return words.format(count=len(items), item=allowed(items[0], pattern, edition))
    raise Undocumented(f"scripts/reference/settings.toml: no words for {kind}")


def _range(least: str, most: str, edition: Edition) -> str:
    words = edition.say("{least} to {most}").format(least=least, most=most)
    return words.translate(VIETNAMESE_NUMBERS) if edition.language == "vi" else words


def _council_row(setting: Setting, edition: Edition) -> Row:
    say, language = edition.say, edition.language
    value, meaning = setting.default, text(language, setting.label)
    if setting.kind == "switch":
        default, limits = say("on" if value else "off"), say("on, off")
    elif setting.kind == "choice":
        default, limits = f"`{value}`", ", ".join(f"`{choice}`" for choice in setting.choices)
        choices = (
            f"`{choice}`: {text(language, f'{setting.label}.{choice}')}"
            for choice in setting.choices
        )
        meaning = ". ".join((meaning, *choices))
    elif setting.kind == "days":
        default = f"`{value}`"
        limits = say("`MM-DD` (every year) or `YYYY-MM-DD`, separated by spaces")
    else:
        unit = f" {say(UNITS[setting.kind])}" if setting.kind in UNITS else ""
        default = f"{value}{unit}"
        limits = _range(f"{setting.least:,}", f"{setting.most:,}", edition) + unit
    return f"`{setting.key}`", default, limits, say("yes") if setting.binding else "", f"{meaning}."
