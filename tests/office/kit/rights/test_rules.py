"""What a policy grants, and that SQL gives the same answer."""

from itertools import product

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from sqlalchemy import Column, Engine, Integer, MetaData, Table, Text, select

from hub.auth.posts import Post
from hub.errors import UserError
from hub.meeting.people import Role
from office.kit.rights import HEADS, OUTSIDE, Actor, Policy, PostRole, may, permitted, require

HEAD, MEMBER = PostRole.DEPARTMENT_HEAD, PostRole.DEPARTMENT_MEMBER
EDIT = Policy(all=frozenset({Role.CLERK}), unit=HEADS, mine=OUTSIDE)
THINGS = [{"owner": owner, "unit": unit} for owner, unit in product("ab", (1, 2))]


@pytest.mark.parametrize(
    ("actor", "reached"),
    [
        (Actor("a"), ""),
        (Actor("a", frozenset({Role.ADMINISTRATOR})), ""),
        (Actor("a", frozenset({Role.CLERK})), "a1 a2 b1 b2"),
        (Actor("a", posts=(Post(MEMBER, 1, "a"),)), "a1 a2"),
        (Actor("a", posts=(Post(PostRole.GROUP_MEMBER, 1, "a"),)), ""),
        (Actor("c", posts=(Post(HEAD, 1, "c"), Post(MEMBER, 2, "c"))), "a1 b1"),
        (Actor("c", posts=(Post(MEMBER, 1, "b"),)), "b1"),
    ],
)
def test_mine_my_units_all(actor: Actor, reached: str) -> None:
    found = ["{owner}{unit}".format_map(it) for it in THINGS if may(actor, EDIT, it)]
    assert found == reached.split()


def test_a_deputy_gets_nothing_that_belongs_to_no_unit() -> None:
    notes, deputy = Policy(mine=OUTSIDE, unit_column=None), Actor("c", posts=(Post(HEAD, 1, "b"),))
    assert require(deputy, notes, {"owner": "c"}) == {"owner": "c"}
    for thing in ({"owner": "b"}, None):
        with pytest.raises(UserError, match="no_page"):
            require(deputy, notes, thing)


PEOPLE, ROLES = st.sampled_from("abc"), st.sampled_from([Role.CLERK, Role.SECRETARY])
POST_ROLES = st.sampled_from([HEAD, MEMBER, PostRole.OFFICE_MEMBER])
POSTS = st.lists(st.builds(Post, POST_ROLES, st.integers(1, 3), PEOPLE), max_size=4).map(tuple)
POLICIES = st.builds(
    Policy,
    all=st.frozensets(ROLES | POST_ROLES, max_size=1),
    unit=st.frozensets(ROLES | POST_ROLES),
    mine=st.frozensets(ROLES | POST_ROLES),
    unit_column=st.sampled_from(["unit", None]),
)


@pytest.mark.both_databases
def test_sql_selects_exactly_what_may_allows(office_db: Engine) -> None:
    table = Table("thing", MetaData(), Column("owner", Text), Column("unit", Integer))
    with office_db.begin() as connection:
        table.create(connection)
        connection.execute(table.insert().values([*product([*"abcA", None], [1, 2, 3, None])]))
        rows = connection.execute(select(table)).all()

        @settings(max_examples=200, deadline=None)
        @given(st.builds(Actor, PEOPLE, st.frozensets(ROLES), POSTS), POLICIES)
        def agree(actor: Actor, action: Policy) -> None:
            found = set(connection.execute(select(table).where(permitted(actor, action, table))))
            assert found == {row for row in rows if may(actor, action, row)}
            assert not found or action.allowed & {*actor.roles, *(it.role for it in actor.posts)}

        agree()


def test_a_right_to_all_rows_leaves_out_hidden_meetings():
    clerks = frozenset({Role.CLERK})
    policy = Policy(all=clerks, mine=clerks, meeting_column="meeting")
    clerk = Actor("C1", clerks, hidden_meetings=frozenset({7}))
    assert may(clerk, policy, {"meeting": 8, "owner": "A1"})
    assert not may(clerk, policy, {"meeting": 7, "owner": "A1"})
    assert may(clerk, policy, {"meeting": 7, "owner": "C1"})
