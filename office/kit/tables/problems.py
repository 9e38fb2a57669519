"""Import problems and their severities."""

from enum import StrEnum

from msgspec import Struct


class Severity(StrEnum):
    """An error blocks the import, a warning needs review, and a note only informs."""

    ERROR = "error"
    WARNING = "warning"
    NOTE = "note"


# Found before it is known whether their row is a record at all.
UNCLEAR_CELLS = (
    "office.import.date_ambiguous",
    "office.import.ticks_unclear",
    "office.import.results_differ",
    "office.import.status_unclear",
    "office.import.deadline_unclear",
    "office.import.remark_differs",
)

_ERRORS = (
    *UNCLEAR_CELLS,
    "office.import.date_lunar",
    "office.import.cell_invalid",
    "office.import.file_too_big",
    "office.import.file_odt",
    "office.import.file_apple",
    "office.import.file_archive",
    "office.import.file_busy",
    "office.import.file_crashed",
    "office.import.file_cut_off",
    "office.import.file_letters_lost",
    "office.import.file_lock",
    "office.import.file_memory",
    "office.import.file_old_doc",
    "office.import.file_only_picture",
    "office.import.file_pdf",
    "office.import.file_picture",
    "office.import.file_rtf",
    "office.import.file_shortcut",
    "office.import.file_slides",
    "office.import.file_too_many_cells",
    "office.import.file_too_many_merged",
    "office.import.file_too_many_parts",
    "office.import.file_too_much_content",
    "office.import.file_too_slow",
    "office.import.file_web_page",
    "office.import.file_xlsb",
    "office.import.file_xml",
    "office.import.file_inflated",
    "office.import.file_empty",
    "office.import.file_unknown",
    "office.import.file_password",
    "office.import.file_damaged",
    "office.import.file_not_json",
    "office.import.file_other_schema",
    "office.import.sheet_missing",
    "office.import.column_missing",
    "office.import.not_a_table",
    "office.import.not_a_record",
    "office.import.wrong_type",
    "office.import.cell_error",
    "office.import.formula_without_value",
    "office.import.missing",
    "office.import.date_unreadable",
    "office.import.time_unreadable",
    "office.import.minutes_unreadable",
    "office.import.number_unreadable",
    "office.import.number_out_of_range",
    "office.import.duplicate_id",
    "office.import.duplicate_seat",
    "office.import.duplicate_number",
    "office.import.unknown_sitting",
    "office.import.unknown_item",
    "office.import.unknown_room",
    "office.import.unknown_duty",
    "office.import.unknown_delegate",
    "office.import.delegation_twice",
    "office.import.unknown_holder",
    "office.import.holder_not_single",
    "office.import.holder_twice",
    "office.import.not_a_holder",
    "office.import.respondent_twice",
    "office.import.too_many_respondents",
    "office.import.item_not_questioning",
    "office.import.ends_before_start",
    "office.import.sitting_two_dates",
    "office.import.session_unnamed",
    "office.import.no_items",
    "office.import.no_delegates",
    "office.import.no_day",
    "office.import.table_too_long",
    "office.import.json_alone",
)

_WARNINGS = (
    "office.import.month_first",
    "office.import.cells_shifted",
    "office.import.cell_differs",
    "office.import.sheet_hidden",
    "office.import.column_hidden",
    "office.import.column_twice",
    "office.import.formula",
    "office.import.too_long",
    "office.import.old_letters",
    "office.import.flag_unreadable",
    "office.import.date_as_number",
    "office.import.date_outside",
    "office.import.date_swapped",
    "office.import.date_differs",
    "office.import.kind_guessed",
    "office.import.kind_unknown",
    "office.import.role_unknown",
    "office.import.sex_unknown",
    "office.import.name_short",
    "office.import.name_digits",
    "office.import.name_recoded",
    "office.import.name_honorific",
    "office.import.same_name",
    "office.import.several_names",
    "office.import.seat_missing",
    "office.import.order_twice",
    "office.import.minutes_missing",
    "office.import.item_outside",
    "office.import.item_overlaps",
    "office.import.sitting_overfull",
    "office.import.sitting_empty",
    "office.import.sittings_overlap",
    "office.import.unknown_resolution",
    "office.import.unknown_group",
    "office.import.resolution_twice",
    "office.import.resolution_not_voted",
    "office.import.delegates_differ",
    "office.import.resolutions_differ",
    "office.import.members_differ",
    "office.import.total_differs",
    "office.import.no_chair",
    "office.import.two_chairs",
    "office.import.year_unread",
    "office.import.birthday_unread",
    "office.import.contact_unread",
    "office.import.unknown_place",
    "office.import.unknown_repeat",
)

_NOTES = (
    "office.import.sheet_unknown",
    "office.import.column_unknown",
    "office.import.not_in_roster",
    "office.import.committees_not_kept",
    "office.import.tidied",
    "office.import.date_as_text",
    "office.import.ids_made",
    "office.import.from_title",
    "office.import.from_heading",
    "office.import.ditto",
    "office.import.kind_from_title",
    "office.import.recoded",
)

SEVERITIES = {
    **dict.fromkeys(_ERRORS, Severity.ERROR),
    **dict.fromkeys(_WARNINGS, Severity.WARNING),
    **dict.fromkeys(_NOTES, Severity.NOTE),
}


class Problem(Struct, frozen=True, kw_only=True):
    """A problem's location, with the key and values of its message."""

    key: str
    sheet: str = ""
    row: int = 0
    column: str = ""
    cell: str = ""
    values: dict[str, str | int] = {}
    at: str = ""  # the row's id; with `field`, it places the problem in the preview
    field: str = ""

    @property
    def severity(self) -> Severity:
        """The key's severity. A feature package's own key, without `office.`, is a warning."""
        return SEVERITIES[self.key] if self.key.startswith("office.") else Severity.WARNING


class Unreadable(Exception):
    """The whole file is rejected, for the reason in `problem`."""

    def __init__(self, key: str, **values: str | int) -> None:
        super().__init__(key)
        self.problem = Problem(key=key, values=values)
