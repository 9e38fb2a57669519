"""Messages and questions on both databases. The tests with a real hub use only SQLite."""

import pytest

from office.public.delegate_messages import operations as messages
from office.public.delegate_messages.queries import Switches
from office.public.delegate_messages.rules import PATH
from office.public.submissions import store
from office.public.voter_questions import operations, queries
from office.public.voter_questions.rules import TRACK, Decision, State
from tests.office.public.delegate_messages.council import FIVE
from tests.office.public.publishing.published import published
from tests.portal.conftest import public, street
from tests.portal.sending import look_up, receipt_code, send_form

__all__ = ["public", "street"]
pytestmark = pytest.mark.slow


def test_a_message_is_listed_and_answered_by_the_office(public, street, backoffice):
    published(backoffice)
    with street.change() as tx:
        messages.save_switches(tx, Switches(takes_messages=True))
    voter, clerk, form = public.guest(), backoffice.clerk, f"/contact/delegate?to={FIVE}"
    voter.open(form)
    send_form(voter, form, text="Cầu hỏng.")
    code = receipt_code(voter)
    assert "Nguyễn Văn A5" in clerk.open(PATH).text
    clerk.open(f"{PATH}/1")
    clerk.follow(clerk.fill_in(f"{PATH}/1", text="Đã chuyển xã."))
    assert "Đã chuyển xã." in look_up(voter, code)


@pytest.mark.both_databases
def test_a_page_of_the_queue_holds_whole_groups(street, backoffice):
    settings = backoffice.doors.settings
    seal = store.key_of(settings)
    with street.change() as tx:
        for text in "ABCD":
            sent = {"key": text, "content": store.Content(text=text), "language": "vi", "at": 1}
            question = store.add(tx.connection, seal, store.NewSubmission(track=TRACK, **sent))
            operations.add(tx, question, 1, "", by_hotline=False)
        first, second, _, fourth = queries.groups(tx.connection, seal, 1)
        operations.merge(tx, settings, [second, fourth])
        operations.decide(tx, settings, first, Decision(State.CHAIR))
        [group] = queries.groups(tx.connection, seal, 1, offset=1, limit=1)
        assert (group.wording, [row.id for row in group.rows]) == ("B", [2, 4])
        assert queries.count_groups(tx.connection, 1) == {State.CHAIR: 1, State.NEW: 2}
