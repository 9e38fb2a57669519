"""An entry keeps the names of its own day, and names whoever really acted."""

import json

import pytest
from msgspec.structs import replace

from hub.auth import accounts
from hub.auth.audit import ActingUser, entries, sheet_holder
from hub.auth.service import Door
from hub.meeting.people import Person, Role
from hub.meeting.sitting.membership import AddPerson, ChangePerson
from office.administration.admin.audit import forwarding, syslog
from office.administration.admin.audit.queries import LogFilter, read_log
from office.kit.changes import change
from office.kit.rights.tables import deputy, post, unit
from tests.hub.auth.hall import ADMIN, CLERK, HA, SON, THE_HUB
from tests.office.administration.admin.audit.collector import wait_until
from tests.office.administration.admin.audit.reading import exported, shown
from tests.office.casework.letters.counter import permit

BY_ADMIN = ActingUser(ADMIN, "10.0.0.7")


@pytest.fixture
def admin(backoffice):
    return backoffice.signed_in(ADMIN, Door.DESK)


def rename(house, person, name, seconds=1):
    new = accounts.NewAccount(person=person, name=name)
    accounts.enrol(house.doors, [new], BY_ADMIN, house.later(seconds))
    house.later(1)


@pytest.mark.both_databases
def test_the_page_the_export_and_the_collector_keep_the_names(backoffice, admin, monkeypatch):
    accounts.new_pin(backoffice.doors, CLERK, BY_ADMIN, backoffice.now)
    permit(backoffice)
    rename(backoffice, ADMIN, "Người Mới")
    rename(backoffice, CLERK, "Lê Thị Thư")
    accounts.new_pin(backoffice.doors, CLERK, BY_ADMIN, backoffice.now)
    rename(backoffice, CLERK, "Phạm Văn Ba")
    rename(backoffice, CLERK, "Phạm Văn Ba")

    first = ["Trần Quản Trị (admin)", "Lê Thị Thu (thuky)"]
    second = ["Người Mới (admin)", "Lê Thị Thư (thuky)"]
    assert [row[1] for row in shown(admin, action="pin_issued")] == [second[1], first[1]]
    assert [row[2:5:2] for row in exported(admin, action="pin_issued")] == [second, first]
    (granted,) = exported(admin, action="letter_permit")
    assert (granted[2:5:2], first[0] in granted[5]) == (first, True)
    assert [row[2] for row in shown(admin, person=CLERK, action="account_renamed")] == [
        "tên: Lê Thị Thư → Phạm Văn Ba",
        "tên: Lê Thị Thu → Lê Thị Thư",
    ]

    sent = []
    monkeypatch.setattr(syslog, "deliver", lambda _, messages: sent.extend(messages))
    live, wanted = backoffice.doors.engine, LogFilter(actions=["pin_issued", "letter_permit"])
    logged = list(read_log(live, backoffice.office, wanted))
    forwarding.send_entries(backoffice.doors.settings, live, logged)
    bodies = (json.loads(message[message.index(b"{") :]) for message in sent)
    assert [[it["actor_name"], it["subject_name"]] for it in bodies] == [second, first, first]


def test_the_holder_of_a_recovery_sheet_is_no_account(backoffice, admin, monkeypatch):
    accounts.new_pin(backoffice.doors, CLERK, sheet_holder("F7B0BE"), backoffice.now)
    assert exported(admin, action="pin_issued")[0][2] == "Người giữ phiếu khôi phục F7B0BE"
    sent = []
    monkeypatch.setattr(syslog, "deliver", lambda _, messages: sent.extend(messages))
    live = backoffice.doors.engine
    logged = list(read_log(live, backoffice.office, LogFilter(actions=["pin_issued"])))
    forwarding.send_entries(backoffice.doors.settings, live, logged)
    body = json.loads(sent[0][sent[0].index(b"{") :])
    assert (body["actor"], body["actor_name"]) == (
        "sheet:F7B0BE",
        "Holder of recovery sheet F7B0BE",
    )


def test_a_clock_that_was_set_back_does_not_give_an_entry_a_later_name(backoffice, admin):
    accounts.new_pin(backoffice.doors, CLERK, BY_ADMIN, backoffice.now)
    rename(backoffice, CLERK, "Phạm Văn Ba", -60)
    assert shown(admin, action="pin_issued")[0][1] == "Lê Thị Thu (thuky)"


@pytest.mark.both_databases
def test_a_unit_and_a_posts_holder_keep_theirs_after_a_renaming_and_a_deletion(backoffice, admin):
    backoffice.committee(HA, SON)
    ((ban,),), ((own, first_day), _) = (
        backoffice.rows(unit, "id"),
        backoffice.rows(post, "id", "first_day"),
    )
    with change(backoffice.office, THE_HUB, backoffice.later(1)) as tx:
        stand_in = tx.insert(deputy, post=own, person=SON, first_day=first_day, last_day=first_day)
    with change(backoffice.office, THE_HUB, backoffice.later(1)) as tx:
        tx.update(unit, ban, name="Ban Pháp chế")
    rename(backoffice, HA, "Người Khác")
    with change(backoffice.office, THE_HUB, backoffice.later(1)) as tx:
        tx.delete(deputy, stand_in)
        tx.delete(post, own)

    assert ["Pháp chế" in row[2] for row in shown(admin, action="post")] == [True, False, False]
    removed, added = (row[2] for row in shown(admin, action="deputy"))
    assert "Nguyễn Minh Kim Hà" in added
    assert "Người Khác" in removed


@pytest.mark.slow
async def test_an_account_from_a_sessions_list_is_made_and_renamed_by_the_clerk(office):
    hub = office.opens().hub
    guest = Person(id="K1", name="Lê Văn Khách", roles=(Role.INVITEE,))

    def logged():
        return [
            (it.act, it.actor)
            for it in entries(hub.doors)
            if it.act.startswith("account_") and it.subject == "K1"
        ]

    async with hub.screen("C1", "desk") as desk:
        await desk.ask(AddPerson(person=guest, reason="Mời thêm"))
        wait_until(logged)
        corrected = replace(guest, name="Lê Văn Khánh")
        await desk.ask(ChangePerson(was=guest, person=corrected, reason="Sai tên"))
        wait_until(lambda: accounts.name_of(hub.doors, "K1") == corrected.name)
    assert logged() == [("account_renamed", "C1"), ("account_made", "C1")]
