"""Which texts of the office's tables may shape a public byte. Any other, and any new one, not."""

import json

from sqlalchemy import Engine, Text, select, true

from db.engine import write
from db.tables import office
from office.documents.tables import pages, renditions
from office.kit.database.tables import changed_rows
from office.publishing.tables import edition_files, editions
from tests.office.publishing.plants import PLANTS

# Shown as they are, or states and keys that say what is shown.
MARKED = {
    "edition": "kind key state title digest content",
    "portal_look": "name title name_en title_en address phone email works lacks help tested_by "
    "level place modules_off responsible data_protection",
    "edition_annulled_vote": "vote",
    "edition_corrected_promise": "wording",
    "edition_withdrawn_question": "question",
    "document_closed_audience": "person",
    "document_closed_item": "item",
    "document_paper_item": "item",
    "resolution": "item",
    "resolution_text": "title notation",
    "resolution_entered": "title notation kind issuer text_digest",
    "resolution_link": "resolution kind notation state issuer title target part places area "
    "redates",
    "resolution_relation": "kind notation",
    "outgoing_paper": "state notation",
    "ledger_promise": "question body",
    "supervision_paper": "kind notation",
    "ledger_link": "spoken resolution article",
    "supervision": "workspace",
    "task": "workspace code source subject body status source_change",
    "petition": "workspace code source body helping committee state result confirmation",
    "petition_answer": "state",
    "petition_voice": "word",
    "letter": "workspace state",
    "letter_step": "act",
    "roster_term": "name years",
    "roster_mandate": "person name",
    "roster_parting": "earlier later",
    "roster_detail": "field value",
    "post": "person title rank",
    "unit": "kind name",
    "commune": "kind name group_name",
    "village": "name",
    "feedback_case": "code kind title text place village state reason body verdict last_step",
    "feedback_step": "step body",
    "feedback_switch": "hotline text_number",
    "api_key": "purpose digest",
} | {table: columns for module in PLANTS for table, columns in module.MARKED.items()}
# Compared with what was published, so that a correction is marked. They are never shown.
COMPARED = {
    "ledger_promise": "text",
    "voter_meeting": "hour ends venue",
    "reception_day": "starts ends place",
    "calendar_choice": "entry",
    "calendar_line": "starts ends title attendees place",
    "edition_sitting_plan": "starts ends place title",
    "resolution": "submitted_on",
    "resolution_text": "basis",
    "transcript": "speech",
    "transcript_passage": "text",
}
# The search quotes the pages of the very files that are published.
_PUBLIC_FILES = select(edition_files.c.file).join(editions).where(editions.c.state == "published")
PUBLIC_PAGES = pages.c.rendition.in_(
    select(renditions.c.id).where(renditions.c.pdf.in_(_PUBLIC_FILES))
)


def spoil_the_rest(engine: Engine) -> None:
    """Add a planted word to every text that is not marked, and name its column in it."""
    with write(engine) as connection:
        spoil_the_log(connection)
        for table in office.tables.values():
            if table is changed_rows:
                continue
            marked = f"{MARKED.get(table.name, '')} {COMPARED.get(table.name, '')}".split()
            texts = (it for it in table.c if isinstance(it.type, Text) and it.name not in marked)
            free = [it for it in texts if not (it.primary_key or it.foreign_keys)]
            if free:
                spoilt = {it: it + f" zzcot_{table.name}_{it.name}" for it in free}
                private = ~PUBLIC_PAGES if table is pages else true()
                connection.execute(table.update().where(private).values(spoilt))


def spoil_the_compared(engine: Engine) -> None:
    with write(engine) as connection:
        for name, columns in COMPARED.items():
            table = office.tables[name]
            spoilt = {it: table.c[it] + f" zzcot_{name}_{it}" for it in columns.split()}
            connection.execute(table.update().values(spoilt))


def spoil_the_log(connection) -> None:
    """The data API finds a case's former body there, so only that stays, and the rows stay JSON."""
    for row in connection.execute(select(changed_rows)).mappings().all():
        spoilt = {
            side: json.dumps(
                {
                    name: f"{value} zzcot_log"
                    if isinstance(value, str) and name != "body"
                    else value
                    for name, value in json.loads(row[side]).items()
                }
            )
            for side in ("before", "after")
            if row[side]
        }
        own = changed_rows.update().filter_by(change=row["change"], position=row["position"])
        if spoilt:
            connection.execute(own.values(spoilt))
