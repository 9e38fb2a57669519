"""What an edition holds of a session, and what it does not."""

from collections import Counter

import msgspec
import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import FinishItem
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.membership import ChangePerson
from office.public.publishing.sessions.public import delegate_key, delegates
from office.public.publishing.sessions.serializers import SessionSerializer
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.decisions.record.accounts import account_of
from tests.office.public.publishing.published import (
    ASKED,
    PLANTED,
    PROMISED,
    Planted,
    published,
    sat,
)


@pytest.mark.both_databases
def test_the_open_part_is_told_and_nothing_that_only_minutes_know(backoffice) -> None:
    it = published(backoffice)
    for word in (b"zzvanban", b"zzghichu", b"zzhuy", b"zznhanvien"):
        assert word in msgspec.json.encode(sat()[1])
    assert b"zzbenh" not in msgspec.json.encode(sat()[1].export)  # not even the minutes know it
    assert PLANTED not in repr(it)
    assert [(one.place, one.vote) for one in it.agenda] == [
        (1, ""), (2, it.votes[1].id), (3, ""), (6, ""),
    ]  # fmt: skip
    stated = {one.key: one.constituency for one in it.delegates if one.constituency}
    assert stated == {delegate_key("A7"): ("Đơn vị số 2",)}
    secret, named = it.votes
    assert (secret.names, secret.counts["for"]) == (None, 50)
    assert Counter(named.names.values()) == Counter(named.counts)
    assert named.counts == {"for": 60, "against": 3, "abstain": 0, "not_voted": 7, "absent": 15}
    (question,), (promise,) = it.questions, it.promises
    assert it.speech_by_id[question.asked[0]].text == ASKED
    assert (promise.text, promise.speech) == (PROMISED, question.answered[0])
    assert (len(it.documents), [bool(one.clip) for one in it.speeches]) == (1, [True] * 5)


def test_names_need_both_the_rule_and_the_clerk() -> None:
    forbidden = account_of(Planted(show_names_after_declaring=False).sit())
    for account, names in ((forbidden, True), (sat()[1], False)):
        assert {one.names for one in SessionSerializer(account, names=names).session().votes} == {
            None
        }


def test_attendance_adds_up_over_sessions() -> None:
    first = SessionSerializer(sat()[1], names=True).session()
    staying = tuple(one for one in first.delegates if one.key != delegate_key("A6"))
    every = delegates([replace(first, id=2, delegates=staying), first])
    found = {one.key: (one.attended, one.sittings, one.in_office) for one in every}
    assert [found[delegate_key(who)] for who in ("A5", "A85", "A6")] == [
        (2, 2, True), (0, 2, True), (1, 1, False),
    ]  # fmt: skip


def test_a_correction_that_names_no_constituency_keeps_it() -> None:
    record = Planted()
    seen = replace(record.states[-1].people["A7"], constituency=None)
    record.ask(CLERK, ChangePerson(was=seen, person=replace(seen, title="Trưởng ban")))
    assert account_of(record).constituencies == {"A7": "Đơn vị số 2"}


@pytest.mark.parametrize("finished", [False, True])
def test_a_question_runs_into_a_closed_period_until_its_item_is_finished(finished: bool) -> None:
    record = Planted()
    record.opened()
    record.questioned()
    if finished:
        record.ask(CHAIR, FinishItem(item="cv"))
    record.ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"))
    (question,) = SessionSerializer(account_of(record), names=False).session().questions
    assert question.partly_private is not finished
