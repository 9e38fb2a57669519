"""The life of a form, answers and their sum; and its letters."""

import pytest
from msgspec import to_builtins
from msgspec.structs import replace

from db.engine import write
from hub.errors import UserError
from office.decisions.opinions.rules import Answer, Inquiry, Stage, answer_to, result_of
from office.decisions.opinions.tables import answers, forms
from office.kit.changes import change
from office.sessions.members.rules import roster_of
from tests.office.planning.convening.notices import MEETING
from tests.office.sessions.members.council import BY, at, give_addresses

ROSTER = tuple(roster_of(MEETING))
FORM = Inquiry(id=1, question="?", options=("a", "b", "c"), most=2, deadline=10, roster=ROSTER)


def test_a_form_is_open_from_its_sending_until_its_deadline():
    sent = replace(FORM, sent_at=1)
    assert [FORM.stage(20), sent.stage(9), sent.stage(10)] == ["draft", "open", "locked"]
    assert replace(sent, shared_at=11).stage(9) is Stage.LOCKED
    sent.require(Stage.OPEN, 9)
    with pytest.raises(UserError, match="is_withdrawn"):
        replace(sent, withdrawn_at=2).require(Stage.OPEN, 9)


def test_an_answer_holds_known_options_once_and_no_more_than_allowed():
    assert answer_to(FORM, ["2", "0", "2", "7", "x"], " a\r\nb ") == Answer((0, 2), "a\nb")
    for ticked, remark, why in (
        ("012", "", "too_many"),
        ("", " ", "nothing"),
        ("", "a" * 4001, "long"),
    ):
        with pytest.raises(UserError, match=why):
            answer_to(FORM, ticked, remark)


@pytest.mark.parametrize(
    ("proposed", "chosen", "above", "tied"),
    [(1, "2 2 1", "c", False), (1, "2 1", "bc", True), (2, "1", "b", False), (0, "1", "", False)],
)
def test_the_line_never_parts_equals(proposed, chosen, above, tied):
    given = {f"A{n}": Answer((int(one),), "") for n, one in enumerate(chosen.split(), 1)}
    result = result_of(replace(FORM, proposed=proposed), given | {"gone": Answer((0,), "x")})
    assert "".join(share.option for share in result.shares if share.proposed) == above
    assert (result.tied, len(result.silent), result.remarks) == (tied, 6 - len(given), [])


@pytest.mark.both_databases
def test_only_the_silent_are_reminded_and_only_until_the_deadline(office_db, postbox, work):
    give_addresses(office_db, "A1", "A2")
    sent = replace(FORM, sent_at=at("11-18T09:00"), deadline=at("11-27T17:00"))
    with change(office_db, BY, 1) as tx:
        tx.insert(forms, **to_builtins(sent))
    with write(office_db) as connection:
        connection.execute(
            answers.insert().values(form=1, person="A1", chosen=[], remark="x", at=1)
        )
    reminded = []
    for time in ("18T09", "23T09", "23T15", "24T09", "27T18"):  # the 24th is a holiday
        work(f"11-{time}:00")
        reminded += [(time, who, mail["Subject"]) for who, mail in postbox.take().items()]
    assert reminded == [("23T09", "A2", "Nhắc cho ý kiến: ?")]
