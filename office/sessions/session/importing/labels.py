"""What the tables of a session and their columns are called in the preview."""

from functools import cache

from office.kit.preview.rules import Labels
from office.sessions.session.reading.headings import SCHEMA, WORDINGS

KIND = "session"  # of import, for uploads and remembered layouts
# Tables and fields have English names already; these are the ones that don't read as such.
_ENGLISH = {
    "agenda": "Programme",
    "people": "Guests and staff",
    "rooms": "Remote rooms",
    "order": "No.",
    "no": "No.",
    "term_no": "Term no.",
    "part": "Half of the day",
    "resolution_no": "Draft resolution no.",
    "delegations": "Delegate groups",
    "delegation": "Delegate group",
    "delegation_no": "Delegate group no.",
    "family": "Family and middle names",
    "given": "Given name",
    "role_vi": "Post",
}


@cache
def labels_in(language: str) -> Labels:
    """Return the labels of the tables and columns, and the values offered for some columns.

    In Vietnamese the labels are the headings of the blank workbook that clerks fill in.
    """

    def label(name: str, headings: tuple[str, ...]) -> str:
        english = _ENGLISH.get(name, name.replace("_", " ").capitalize())
        return headings[0] if language == "vi" and headings else english

    fields = {
        name: {
            key: label(key, spellings)
            for key, spellings in table.columns.items()
            if key != "heading"
        }
        for name, table in SCHEMA.tables.items()
    }
    tables = {name: label(name, table.names) for name, table in SCHEMA.tables.items()}
    offered = {
        "agenda-kind": [words[0] for words in WORDINGS.kinds.values()],
        "delegates-role_vi": [words[0] for words in WORDINGS.roles.values()],
        "people-role": [words[0] for words in WORDINGS.duties.values()],
    }
    return Labels(
        tables, fields, alike=("delegates", "people"), fixed=("session",), offered=offered
    )
