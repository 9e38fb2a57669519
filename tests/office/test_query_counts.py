"""No list asks the database once for each of its rows.

Every page whose address names no row counts as a list. It is opened on a released demonstration,
and on a copy in which each row has a twin.
"""

import shutil
import sqlite3
from contextlib import closing
from datetime import date

import pytest
from sqlalchemy import event, select

import hub.clock
from db.engine import OFFICE_FILE, write
from db.tables import office
from office.kit.lists import ListPage
from tests.office.query_counts_helpers import LISTS, Reader
from tests.releases.opening_helpers import NOW, opened, unpack

pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(60)]

TWIN = 100_000  # is added to an id
FULL_PAGE = 20  # the fewest rows that fill a page, to which twins add none
NO_TWINS = ("office_", "search_", "roster_term", "post", "deputy")  # log, index and rights
# A row for each list that the demonstration leaves empty. Other required columns get `FILLERS`.
ROWS = {
    "agenda_link": {"subject": "legal-submission:1", "item": "i1"},
    "code_reissue": {"subject": "submission:1", "person": "VP01", "identity_check": "mail"},
    "consultation": {"opens": date(2026, 12, 1), "published_at": NOW},
    "consultation_text": {"id": 1, "pieces": []},
    "failed_mail": {"kind": "task_link", "status": "550"},
    "feedback_link_key": {},
    "feedback_look": {"person": "VP01"},
    "given_number": {"series": "tried"},
    "legal_finding": {"owner": "VP01", "reviewer": "standing", "verdict": "unlawful"},
    "library_other_text": {"act": "n1", "state": "waiting", "paragraphs": []},
    "petition_link": {},
    "petition_link_key": {},
    "recording_choice": {},
    "recording_deletion": {},
    "recording_period": {"days": 365},
    "recording_warning": {},
    "resolution_reading": {"id": 1, "doubts": "after_check force_unclear"},
    "resolution_registered": {"paper": 1, "act": "n1"},
    "rewording_entry": {
        "kind": "gap",
        "link": "/office/letters/1",
        "owner_workspace": "council",
    },
    "rewording_search": {"id": 1},
    "saved_view": {"path": "/office/tasks", "owner": "VP01"},
    "roster_parting": {"earlier": "HG901", "later": "HG902", "needs_review": True},
    "sent_event": {},
    "session_draft": {"kind": "resolution", "state": "open", "owner": "VP01", "session": 1},
    "signing_certificate": {"person": "HG001"},
    "suspension": {"person": "HG900"},
    "task_link_key": {},
    "written_decision": {
        "body": {"kind": "standing", "unit": 1, "name": "Thường trực"},
        "sent_at": NOW,
    },
    "document_closed_audience": {"person": "HG900"},
    "document_closed_item": {"item": "none"},
    "edition_corrected_promise": {"promise": "1"},
    "edition_withdrawn_question": {"question": "1"},
    "written_ballot": {"person": "HG001"},
    "written_question": {"person": "HG017", "stage": "submitted"},
}
FILLERS = {str: "", int: 1, bool: False, date: date(2026, 12, 31)}
# Lists read these too, but no row of theirs is tried. Give a new table a line in `ROWS` instead.
UNTRIED = """
    body_rules calendar_day calendar_feed centre_plan closed_account consultation_answer
    consultation_comment convening_setting deadline_rule delegate_letter document_paper_item
    document_recipient document_return edition_annulled_vote feedback_letter feedback_mail
    feedback_petition file_upload health_problem import_draft imported_appraiser kpi_entry
    kpi_target ledger_word legal_check library_import mailbox minutes_block minutes_customs
    minutes_extract outgoing_code paperwork_journal_update paperwork_withheld person_phone
    personnel_answer personnel_entry personnel_filing personnel_part petition_declined
    petition_question petition_verdict petition_wording phone_account phone_batch
    public_text questioning_plan questioning_proposal rendition_audit rendition_public_copy
    rendition_work resolution_recipients rule_set sharing_consent signing_picture stored_setting
    subscriber subscription subscription_digest subscription_sent_mail supervision_decision
    supervision_proposal task_feed task_reminder_days transcript_replacement unit_merger
    written_question_answer zalo_consent
"""


def add_rows(connection):
    for name, values in ROWS.items():
        table = office.tables[name]
        required = (it for it in table.c if not (it.nullable or it.default or it.name in values))
        row = {column.name: FILLERS[column.type.python_type] for column in required}
        connection.execute(table.insert(), row | values)


def add_twins(database):
    tables = {
        table
        for table in office.tables.values()
        if not table.name.startswith(NO_TWINS)
        and "id" in table.c
        and table.c.id.type.python_type is int
    }
    unique_columns = """SELECT group_concat(c.name) FROM pragma_index_list(?) i,
        pragma_index_info(i.name) c WHERE i."unique" GROUP BY i.name"""
    for table in tables:
        changed = {key.parent for key in table.foreign_keys if key.column.table in tables}
        changed.add(table.c.id)
        for (names,) in database.execute(unique_columns, [table.name]).fetchall():
            columns = [table.c[name] for name in names.split(",")]
            if changed.isdisjoint(columns):
                changed.add(columns[-1])
        names = ", ".join(f"[{column.name}]" for column in table.c)
        values = ", ".join(another(it) if it in changed else f"[{it.name}]" for it in table.c)
        database.execute(f"INSERT INTO {table.name} ({names}) SELECT {values} FROM {table.name}")


def another(column):
    return {
        "int": f"[{column.name}] + {TWIN}",
        "date": f"date([{column.name}], '-10 years')",
    }.get(column.type.python_type.__name__, f"[{column.name}] || '2'")


@pytest.fixture
def readers(tmp_path, bundled, monkeypatch):
    # A page looks for unread scans only where Tesseract is installed.
    monkeypatch.setattr("office.sessions.documents.pipeline.queue.missing_parts", list)
    single, double = unpack("0e26858e", "demo", tmp_path), tmp_path / "double"
    with opened(single) as house, write(house.site.office) as connection:
        add_rows(connection)
    shutil.copytree(single, double)
    with closing(sqlite3.connect(double / OFFICE_FILE)) as database, database:
        add_twins(database)
    with opened(single) as few, opened(double) as many:
        yield Reader(few), Reader(many)


def growing_queries(few, many, path):
    """Return the statements that a page repeats more often with more rows."""
    repeated = {sql: count for sql, count in many.queries(path).items() if count > 1}
    before = few.queries(path) if repeated else {}
    return [sql for sql, count in repeated.items() if count >= FULL_PAGE or 0 < before[sql] < count]


def test_no_list_runs_more_queries_for_more_rows(readers):
    few, many = readers
    assert {path: sql for path in LISTS if (sql := growing_queries(few, many, path))} == {}
    assert many.empty_tables() == set(UNTRIED.split())


@pytest.mark.slow
def test_the_time_that_this_machine_takes_adds_no_statement(readers, monkeypatch):
    """Once a minute, a request also records that its sign-in is in use."""
    uptime_ns = hub.clock._uptime_ns
    monkeypatch.setattr(hub.clock, "_uptime_ns", lambda: uptime_ns() + 61 * 10**9)
    few, many = readers
    assert many.queries("/office/devices")["BEGIN IMMEDIATE"] == 1
    assert growing_queries(few, many, "/office/devices") == []


@pytest.mark.slow
def test_a_query_for_each_row_is_noticed(readers, monkeypatch):
    def read_one_by_one(page, connection, visible):
        queries = (
            select(page.listing.table).filter_by(id=id) for id in page.ids(connection, visible)
        )
        return [connection.execute(query).mappings().one() for query in queries]

    monkeypatch.setattr(ListPage, "_read", read_one_by_one)
    assert growing_queries(*readers, "/office/guests")
    assert growing_queries(*readers, "/office/feedback")  # its page is full without the twins


@pytest.mark.slow
def test_today_reads_through_one_connection(readers):
    few, _ = readers
    few.queries("/office")
    taken = []
    event.listen(few.house.site.office, "checkout", lambda *_: taken.append(1))
    few.queries("/office")
    assert len(taken) == 3  # the guard reads the departures and the roster before the page
