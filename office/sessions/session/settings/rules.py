"""The settings as the office reads them: in groups, each with its bounds, default and law."""

from collections.abc import Mapping

from msgspec import Struct

from hub.errors import UserError
from hub.meeting.rules.setting_table import BY_KEY, Setting, Value, refuse_wrong_setting
from hub.meeting.rules.settings import Settings
from office.kit.formats import format_duration, parse_days_off

GROUPS: dict[str, tuple[str, ...]] = {
    "common": (
        "first_speech",
        "next_speech",
        "vote_duration",
        "visibility",
        "hands_confirmed_by_second",
        "record_sittings",
    ),
    "speaking": (
        "debate_speech",
        "explanation_speech",
        "point_of_order_speech",
        "warning",
        "speak_only_present",
    ),
    "questioning": (
        "question_speech",
        "answer_speech",
        "questioning_debate",
        "round_least",
        "round_most",
        "written_answer_days",
        "due_on_working_day",
        "days_off",
    ),
    "voting": (
        "quorum_needed",
        "total_counts",
        "elected_total",
        "suspended_in_total",
        "vote_alarm",
        "vote_continue",
        "receipt_grace",
        "show_names_after_declaring",
        "agenda_change",
        "amendments_waiting",
    ),
    "personnel": (
        "secret_electronic",
        "secret_verifiable",
        "committee_needed",
        "sheet_duration",
        "sheet_invalid_scope",
        "sheet_percent_base",
        "election_tie",
        "election_no_majority",
        "election_none_chosen",
    ),
    "attendance": (
        "late_after_minutes",
        "check_in_at_sign_in",
        "open_with_programme",
        "undo",
    ),
    "private": (
        "closed_stops_public",
        "closed_stops_invitees",
        "closed_stops_observers",
        "remote_lobby",
        "closed_stops_remote",
        "closed_stops_recording",
        "closed_stops_export",
    ),
}
MAX_FIELDS = 200


class SettingRow(Struct, frozen=True):
    """One setting on the page. `wrong` is the error in the value that was typed."""

    setting: Setting
    value: Value
    usual: Value  # the default, or for a meeting its body's value
    locked: bool
    wrong: UserError | None = None

    @property
    def differs(self) -> bool:
        return self.value != self.usual

    @property
    def field_value(self) -> str:
        if isinstance(self.value, bool):
            return "on" if self.value else ""
        return str(self.value)


class ParsedSettings(Struct, frozen=True):
    """The valid changes in a settings form, and the errors in the others, by setting."""

    changes: dict[str, Value]
    wrong: dict[str, UserError]


def setting_rows(
    settings: Settings, usual: Settings, wrong: Mapping[str, UserError], *, chair_only: bool = False
) -> dict[str, tuple[SettingRow, ...]]:
    """Return the page's rows by group. `usual` are the values to compare with.

    `chair_only` locks the settings marked as binding, which only the chair may change once the
    session has opened.
    """
    return {
        group: tuple(
            SettingRow(
                BY_KEY[key],
                getattr(settings, key),
                getattr(usual, key),
                chair_only and BY_KEY[key].binding,
                wrong.get(key),
            )
            for key in keys
        )
        for group, keys in GROUPS.items()
    }


def parse_settings_form(form: Mapping[str, str], language: str = "vi") -> ParsedSettings:
    """Return the settings that differ from what the form showed, so others' changes are kept.

    A field without a `was-` value was locked, and is ignored.
    """
    changes: dict[str, Value] = {}
    wrong: dict[str, UserError] = {}
    for key, setting in BY_KEY.items():
        was = form.get(f"was-{key}")
        if was is None or (given := _given(form, setting)) == was:
            continue
        try:
            changes[key] = value = _value(setting, given)
            refuse_wrong_setting(key, value)
        except ValueError, UserError:
            changes.pop(key, None)
            wrong[key] = _refusal(setting, language)
    return ParsedSettings(changes, wrong)


def _given(form: Mapping[str, str], setting: Setting) -> str:
    """Return a setting's value from the form, in the text form in which it is stored.

    Days off and durations may be typed in separate fields, which are combined here.
    """
    key = setting.key
    if key in form or setting.kind not in ("days", "seconds"):
        return form.get(key, "").strip()
    if setting.kind == "days":
        return parse_days_off(form.get(f"{key}-days", ""))
    minutes, seconds = (form.get(f"{key}-{unit}") or "0" for unit in ("minutes", "seconds"))
    return (
        str(60 * int(minutes) + int(seconds))
        if _is_whole_number(minutes) and _is_whole_number(seconds)
        else ""
    )


def _is_whole_number(given: str) -> bool:
    return given.isascii() and given.isdecimal() and len(given) < 9


def _value(setting: Setting, given: str) -> Value:
    if setting.kind == "switch":
        return given == "on"
    if setting.kind in ("choice", "days"):
        return given
    if not _is_whole_number(given):
        raise ValueError(given)
    return int(given)


def _refusal(setting: Setting, language: str) -> UserError:
    if setting.kind == "seconds":
        least, most = (format_duration(language, bound) for bound in (setting.least, setting.most))
        return UserError("office.length_wrong", least=least, most=most)
    if setting.kind == "choice":
        return UserError("office.choice_wrong")
    if setting.kind == "days":
        return UserError("office.days_wrong")
    return UserError("office.number_wrong", least=setting.least, most=setting.most)
