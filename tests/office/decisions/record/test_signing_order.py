"""Who signs by right, and who is a substitute that needs a reason."""

from msgspec.structs import replace

from hub.meeting.people import Role
from office.decisions.record.signing_order import certifies_for_chair, signing_order
from office.papers.paperwork.signers import certifier
from tests.hub.record.records import Recorded
from tests.office.decisions.record.accounts import account_of


def session(presider, suspended=(), **titles):
    account = account_of(Recorded())
    people = tuple(
        replace(
            account.export.people[0],
            id=id,
            title=title,
            roles=() if id in suspended else (Role.PRESIDIUM,),
        )
        for id, title in titles.items()
    )
    export = replace(account.export, people=people)
    return replace(account, export=export, chair=presider, chairs={"B1": "a"}, suspended=suspended)


def needs_reason(account, chosen=None, capacity=None):
    return certifies_for_chair(account, certifier(account.export, account.chair, chosen, capacity))


def test_only_the_chair_certifies_without_a_reason():
    titles = {"a": "Chủ tịch HĐND xã", "b": "Phó Chủ tịch HĐND xã"}
    assert not needs_reason(session("b", **titles))
    assert needs_reason(session("a", **titles), "b", "chair")
    assert needs_reason(session("b", ("a",), **titles))
    assert needs_reason(session("b", b=titles["b"]))
    assert needs_reason(session("b", b="Trưởng Ban Pháp chế"))


def test_without_titles_the_presider_is_the_chair_unless_one_was_suspended():
    assert not needs_reason(session("a", a="", b=""))
    assert needs_reason(session("a", a="", b=""), "b")
    assert needs_reason(session("b", ("a",), a="", b=""))


def test_minutes_are_signed_by_the_presider_unless_a_suspension_made_them_so():
    titles = {"a": "Chủ tịch HĐND xã", "b": "Phó Chủ tịch HĐND xã", "c": ""}
    order = signing_order(session("b", **titles))
    assert [order.is_substitute(person) for person in "abc"] == [False, False, True]
    assert signing_order(session("b", ("a",), **titles)).is_substitute("b")
