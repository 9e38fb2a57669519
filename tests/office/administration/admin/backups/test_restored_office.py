"""What the office has erased or revoked does not come back with a backup."""

import shutil
from contextlib import closing
from datetime import date

import pytest

from hub.auth.keys import load_key
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.screening.erasure import erase_secret
from office.casework.feedback.tables import cases, reporters
from office.casework.letters.tables import permits
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.kit.rights.tables import post
from office.oversight.centre.api_keys import keys
from office.oversight.centre.api_keys.tables import api_keys
from office.papers.incoming.paper import erase_secret as erase_paper
from office.papers.incoming.tables import incoming
from office.public.submissions import data_requests, erasure, store, targets
from office.public.submissions.codes import submission_in
from office.public.submissions.tables import erasure_requests, submissions
from office.public.subscriptions import store as following
from office.public.subscriptions.tables import subscribers
from office.public.voter_questions import operations as questions
from office.sessions.documents.dossiers.secrecy import redact_documents
from office.sessions.documents.pipeline.erasure import erase
from office.sessions.documents.tables import documents, renditions
from tests.hub.auth.hall import CLERK, SON, THE_HUB
from tests.office.administration.admin.backups.restored import office_url, restores
from tests.office.backoffice import BackOffice
from tests.office.public.citizen_inbox import erased_everywhere_helpers as planted
from tests.office.public.citizen_inbox.erased_everywhere_helpers import KINDS, tables_with
from tests.office.public.lost_codes.helpers import reissue
from tests.office.public.sender_data import helpers as requests
from tests.office.sessions.documents.papers import Papers
from tests.portal.conftest import public, street
from tests.portal.contact.citizen import PDF, SENDER
from tests.portal.contact.conftest import citizen, house

__all__ = ["citizen", "house", "office_url", "public", "restores", "street"]
pytestmark = pytest.mark.slow

BLANK = {str: "", int: 1, bool: False, date: date(2026, 11, 30)}
PAPER = {
    column.name: BLANK[column.type.python_type]
    for column in incoming.c
    if not (column.nullable or column.default or column.server_default or column.primary_key)
} | {"title": "Tối mật"}


def stored_files(house) -> set[str]:
    return {file.name for file in house.doors.settings.files_dir.glob("??/*")}


@pytest.mark.parametrize("kind", ["report to petition", "inbox to report", "comment"])
def test_an_erasure_is_repeated_in_every_table(citizen, public, house, restores, kind):
    code = KINDS[kind](citizen, public)
    backup = restores.back_up(house)
    assert tables_with(house)
    planted.grant(citizen, code)
    told = restores.in_place_of(house, backup)
    assert told["repeated"] == ["Citizen's data erased: #1 · 30/11/2026"]
    new = restores.serve(house)
    assert tables_with(new) == set()
    columns = ("subject", "state", "asked_on", "decided_on", "kept")
    assert new.rows(erasure_requests, *columns) == house.rows(erasure_requests, *columns)


def test_without_the_keys_the_words_go_and_the_request_waits(citizen, house, restores):
    citizen.send("petition", [("a.pdf", PDF)], text="Đường hỏng", **SENDER)
    backup = restores.back_up(house)
    assert stored_files(house)
    planted.grant(citizen, citizen.code)
    restores.back_up(house)
    [line] = restores.restore(backup)["not_repeated"]
    assert "the request waits" in line
    new = restores.serve(house)
    assert (new.rows(submissions, "content"), stored_files(new)) == ([(None,)], set())
    assert new.rows(erasure_requests, "state") == [("waiting",)]


def ask_question(house, key: str) -> None:
    sent = {"key": key, "content": store.Content(text=key), "language": "vi", "at": house.now}
    with change(house.office, THE_HUB, house.now) as tx:
        new = store.NewSubmission(track=questions.TRACK, **sent)
        id = store.add(tx.connection, store.key_of(house.doors.settings), new)
        questions.add(tx, id, 1, "", by_hotline=True)


def erase_question(house, id: int) -> None:
    with change(house.office, THE_HUB, house.now) as tx:
        subject = targets.load(tx.connection, f"submission:{id}")
        request = data_requests.ask(tx, subject, in_person=True)
        erasure.carry_out(tx, house.doors.settings, request)


def test_a_submission_is_known_by_its_key_and_not_by_its_id(house, restores):
    load_key(house.doors.settings.keys_dir)
    early = restores.back_up(house)
    for key in ("kept", "sent again"):
        ask_question(house, key)
    late = restores.back_up(house)
    restores.restore(early)
    shutil.copytree(house.doors.settings.keys_dir, restores.data / "keys")
    with closing(BackOffice(restores.data, open_office(restores.data))) as between:
        between.now = house.later(60)
        for key in ("another's", "somebody else's", "sent again"):
            ask_question(between, key)
        for id in (1, 3):
            erase_question(between, id)

    told = restores.restore(late, "--replace")
    assert told["not_repeated"] == ["Citizen's data erased: #1 · 30/11/2026"]
    erased = restores.serve(house).rows(submissions, "id", "erased_at")
    assert [id for id, at in erased if at] == [2]


def test_an_objection_and_a_new_code_are_repeated(citizen, house, street, restores):
    citizen.send("petition", text="Sửa cầu.", **SENDER)
    lost = citizen.code
    requests.report(citizen, street)
    backup = restores.back_up(house)
    reissue(house.clerk, "submission:1")
    requests.ask(citizen, "objection", "Xin gỡ")
    reissue(house.clerk, "reporter:1")
    house.clerk.follow(requests.grant(house.clerk, measures=["messages", "publishing"]))
    assert len(restores.in_place_of(house, backup)["repeated"]) == 2
    new = restores.serve(house)
    assert new.rows(cases, "public") == [(False,)]
    assert new.rows(reporters, "key", "consents") == house.rows(reporters, "key", "consents")
    with new.office.connect() as connection:
        assert submission_in(connection, new.doors.settings, lost) == 0


def test_keys_links_addresses_and_secrets_stay_gone(house, street, restores):
    settings, papers = house.doors.settings, Papers(house.office, house.doors.settings)
    papers.add()
    case, secret_case = street.routed(), street.routed(said="Tối mật")
    house.committee(SON)
    with street.change() as tx:
        for name in ("revoked", "valid"):
            keys.add(tx, name, name, keys.Purpose.DATA)
        paper = tx.insert(incoming, **PAPER)
        link = LINKS.grant(tx, case, street.health.body, "")
        tx.insert(permits, id=CLERK, granted_by="", at=tx.now)
        address = {"address": b"a", "address_hash": b"a", "mailbox_hash": b"a"}
        tx.connection.execute(subscribers.insert().values(channel="mail", language="vi", **address))
    backup = restores.back_up(house)
    with street.change() as tx:
        tx.update(api_keys, 1, revoked_on=date(2026, 11, 30))
        LINKS.revoke(tx, link)
        tx.delete(permits, CLERK)
        following.erase(tx.connection, [1])
        erase_secret(tx, street.case(secret_case))
        redact_documents(tx, [1])
        erase_paper(tx, paper)
        tx.update(post, house.rows(post, "id")[-1][0], last_day=date(2026, 11, 29))
    erase(house.office, settings, 1)

    told = restores.restore(backup, "--newer", settings.data_dir)
    assert "not_repeated" not in told
    new = restores.serve(house)
    for table, column in (
        (api_keys, "revoked_on"),
        (permits, "id"),
        (post, "last_day"),
        (subscribers, "id"),
        (reporters, "said"),
        (documents, "title"),
        (renditions, "state"),
        (incoming, "title"),
    ):
        assert new.rows(table, column) == house.rows(table, column)
    with new.office.connect() as connection:
        assert LINKS.active(connection) == []
    assert stored_files(new) == stored_files(house) == set()
