"""Whatever a citizen has sent, an erasure leaves no copy, and their page says what it did."""

import re

import pytest

from db.tables import office as metadata
from hub.meeting.sitting.names import fold
from office.casework.feedback import store as cases
from office.casework.feedback.mail import OUTBOX
from office.casework.feedback.personal_data import erase_reporter
from office.casework.feedback.rules import Step
from office.casework.feedback.tables import steps as case_steps
from office.casework.letters.tables import letters
from office.kit.database.verify import verify_tables
from office.kit.jobs import enqueue
from office.kit.jobs.tables import jobs
from office.public.citizen_inbox.erased_mentions import MEND, UNKNOWN
from office.public.submissions import data_requests, targets
from office.public.submissions.retention import FINISH, erase_content
from office.public.submissions.tables import erasure_requests
from office.public.subscriptions import store as subscriptions
from office.public.subscriptions.tables import subscribers
from tests.office.public.citizen_inbox.erased_everywhere_helpers import (
    HER,
    KINDS,
    PLANTED,
    SAID,
    TITLE,
    grant,
    merged_petition,
    report,
    tables_with,
    work,
)
from tests.office.public.citizen_inbox.views_helpers import KEY
from tests.portal.contact.citizen import took
from tests.portal.sending import look_up
from tests.portal.subscribe.conftest import readers

__all__ = ["readers"]
pytestmark = pytest.mark.slow

MAY_NAME_HER = {"citizen_inbox.kept_unmatched", "citizen_inbox.kept_elsewhere", UNKNOWN}


def portal_pages(citizen, code: str) -> dict[str, str]:
    paths = ["/petitions", "/data/petitions.json", "/feedback", "/drafts/1", "/drafts/1/1"]
    paths += [f"/petitions/KN-0001{end}" for end in ("", "?version=1", "/thread")]
    paths += ["/feeds/petitions/KN-0001.atom", "/search?q=ngập", code.partition("#")[0]]
    paths += ["/open311/v2/requests.json", "/data/feedback.csv"]
    pages = {path: citizen.guest.browser.get(path).text for path in paths if path[0] == "/"}
    return pages | {"receipt": look_up(citizen.guest, code)}


@pytest.mark.parametrize("kind", KINDS)
def test_no_copy_is_left(kind, readers, citizen, public, house):
    code = KINDS[kind](citizen, public)
    assert tables_with(house)
    before = portal_pages(citizen, code)  # also fills the portal's search
    assert PLANTED.search(fold(before["/search?q=ngập"])) or not kind.startswith("report by")
    told = grant(citizen, code)
    assert tables_with(house) == set()
    assert MAY_NAME_HER.isdisjoint(told)
    assert any(".erased_" in key for key in told)

    work(house, OUTBOX.job, FINISH)
    mails = [f"{mail['subject']} {mail.get_content()}" for mail in readers.smtp.mails]
    assert mails or not kind.startswith("report by")  # it waited while the clerk decided
    shown = portal_pages(citizen, code) | dict(enumerate(mails))
    assert [where for where, words in shown.items() if PLANTED.search(fold(words))] == []
    verify_tables(house.office, house.doors.settings.data_dir)


@pytest.mark.both_databases
def test_the_rest_of_a_text_stays_and_so_does_another_matter(citizen, public, house, street):
    link, other = report(citizen, public), street.routed()
    street.do(cases.amend, other, title="Bà Phạm Thị Khuyên đổ rác")
    with street.change() as tx:
        tx.connection.execute(jobs.update().values(outcome={"rows": [f"Dòng 3: {TITLE}"]}))
    told = grant(citizen, link)
    assert street.case(1).title == "Nội dung đã xóa theo yêu cầu của người gửi."
    assert ("Người báo đang […].",) in house.rows(case_steps, "text")
    assert street.case(other).title == "Bà Phạm Thị Khuyên đổ rác"
    assert "job" not in tables_with(house)
    assert "citizen_inbox.kept_elsewhere" in told


def test_a_subscriber_who_leaves_is_gone(readers, house):
    readers.follow()
    assert house.rows(subscribers, "id") == [(1,)]
    with readers.street.change() as tx:
        subscriptions.erase(tx.connection, [1])
    left = [it for it in metadata.tables.values() if it is subscribers or "subscriber" in it.c]
    assert [house.rows(table, "id") for table in left] == [[]] * 3


def test_the_outcome_names_only_what_was_there(citizen, public, street):
    case = street.reported(key=KEY)
    told = grant(citizen, f"/feedback/{street.case(case).code}#k={KEY}")
    assert [key for key in told if "kept_" not in key] == ["submissions.erased_words"]


def test_a_name_that_was_not_recognised_is_admitted(citizen, public, house, street):
    link = report(citizen, public)
    street.do(cases.take_step, 1, Step.RELAYED, "Chị Hai Cơm bị ung thư.")
    assert "citizen_inbox.kept_unmatched" in grant(citizen, link)
    assert "feedback_step" in tables_with(house, re.compile("hai com"))


def test_a_filed_letter_is_kept_and_its_sender_is_told(citizen, public, house):
    item = citizen.send("complaint", kind="complaint", text=SAID, address="Xã An", **HER)
    took(house.clerk, item, "letter")
    house.clerk.open("/office/letters/1")
    house.clerk.follow(house.clerk.fill_in("/office/letters/1/signed"))
    before = house.rows(letters, "summary")
    assert "letters.kept_filed" in grant(citizen, citizen.code)
    assert house.rows(letters, "summary") == before
    assert "letter_writer" in tables_with(house)
    assert "trừ những phần phải giữ lại" in citizen.guest.text()


def test_an_expired_sender_is_told_that_nothing_could_be_compared(citizen, public, house):
    code = merged_petition(citizen, public)
    with public.street.change() as tx:
        erase_content(tx.connection, [2], tx.now)
    told = grant(citizen, code)
    assert "petition_answer" in tables_with(house)
    assert {UNKNOWN, "citizen_inbox.kept_unmatched"} <= set(told)
    assert [key for key in told if "kept_" not in key] == []


def test_a_reporter_whom_an_earlier_release_erased_is_masked_once(citizen, public, house, street):
    report(citizen, public, contact={})
    with street.change() as tx:
        asked = data_requests.ask(tx, targets.load(tx.connection, "reporter:1"), in_person=True)
        erase_reporter(tx, 1)
        outcome = {"state": data_requests.State.ERASED, "kept": ["feedback.kept_case"]}
        data_requests.decide(tx, house.doors.settings, asked, **outcome)
    assert {"feedback_case", "office_change_row", "search_terms", "notice"} <= tables_with(house)
    heads = []
    for _ in range(2):
        with street.change() as tx:
            enqueue(tx.connection, MEND)
        work(house, MEND)
        heads.append(house.rows(metadata.tables["office_change"], "id"))
    assert heads[0] == heads[1]
    assert tables_with(house) == set()
    [(told,)] = house.rows(erasure_requests, "kept")
    assert {"feedback.kept_case", "citizen_inbox.masked_mentions", UNKNOWN} <= set(told)
