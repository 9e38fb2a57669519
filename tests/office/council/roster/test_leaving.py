"""A delegate leaves a post or the council, and hands over what they hold."""

from datetime import date

import pytest
from sqlalchemy import select

from hub.auth.audit import ActingUser
from office.casework.letters.reception.paths import SCHEDULE
from office.casework.letters.reception.tables import days
from office.casework.tasks import operations
from office.casework.tasks.operations import NewTask
from office.casework.tasks.tables import tasks
from office.council.roster.tables import mandates
from office.kit.changes import change
from office.kit.rights.bodies import Body
from office.public.delegate_messages.tables import messages
from tests.hub.auth.hall import CLERK
from tests.office.casework.tasks.workshop import SAID
from tests.office.council.accounts.helpers import choices
from tests.office.council.roster.lists import FIRST, ROSTER, import_list, submit
from tests.office.public.delegate_messages.conftest import council
from tests.office.public.delegate_messages.council import FOUR
from tests.support.days import day_ahead

__all__ = ["council"]


@pytest.mark.slow
def test_ending_a_mandate_hands_over_messages_and_days_of_reception(council):
    clerk = council.start().clerk
    council.write("Cầu hỏng.")
    assert submit(clerk, f"{ROSTER}/proposal")
    day = f"{date.fromisoformat(day_ahead(30)):%d/%m/%Y}"
    assert submit(clerk, f"{SCHEDULE}/new", person="A5", day=day, place="Trụ sở", starts="8h")
    with council.office.connect() as connection:
        mandate = connection.scalar(select(mandates.c.id).filter_by(person="A5"))
    leave = f"{ROSTER}/{mandate}/leave"
    assert not submit(clerk, leave)
    assert "Cầu hỏng" not in clerk.page
    assert choices(clerk.page, leave) == {
        "delegate_messages.title:1": "keep",
        "reception.title:1": "to:A1",
        "calendars.held:session-1-B1": "keep",
    }
    assert clerk.fill_in(leave, **{"held:delegate_messages.title:1": "to:A4"}).status_code == 303
    with council.office.connect() as connection:
        assert connection.scalar(select(messages.c.delegate)) == FOUR
        assert connection.scalar(select(days.c.person)) == "A1"


def test_editing_away_a_leaders_role_hands_over_their_tasks(backoffice):
    clerk = backoffice.clerk
    import_list(clerk, FIRST)
    chair = backoffice.rows(mandates, "id", "person")[0][1]
    with change(backoffice.office, ActingUser(chair, ""), backoffice.now) as tx:
        new = NewTask(title="Sửa cầu", lead=Body("Sở Y tế", None), due=date(2027, 6, 1))
        operations.give(tx, SAID, new)
    edit = f"{ROSTER}/1/edit"
    assert submit(clerk, edit, constituency="Mẫu Hòa")
    assert not submit(clerk, edit, role="")
    assert choices(clerk.page, edit) == {"tasks.held_given:1": "keep"}
    assert clerk.fill_in(edit, **{"held:tasks.held_given:1": f"to:{CLERK}"}).status_code == 303
    assert backoffice.rows(tasks, "owner") == [(CLERK,)]
