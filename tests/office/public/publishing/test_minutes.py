"""Minutes are public only by a tick, and never beside something that is left out."""

import pytest
from msgspec.structs import replace

from office.decisions.record.loader import strictly_open_account
from office.public.publishing.sessions.jobs import _minutes
from office.public.publishing.sessions.removals import within, without_votes
from office.public.publishing.sessions.serializers import SessionSerializer

pytestmark = pytest.mark.slow


def test_minutes_go_with_whatever_is_left_out(council) -> None:
    papers = council.papers
    account = strictly_open_account(papers.settings, papers.office, 1)
    told = SessionSerializer(account, names=True).session()
    whole, in_public = replace(account, secret=frozenset()), replace(told, sittings=())
    closed = replace(told, sittings=(replace(told.sittings[0], closed=True),))
    with papers.office.connect() as connection:
        assert _minutes(connection, account, in_public) is None
        assert _minutes(connection, whole, closed) is None
        it = replace(told, minutes=_minutes(connection, whole, in_public))
    assert it.minutes.lines
    assert not it.minutes.signed
    assert within(it, it).minutes
    assert within(told, it).minutes is without_votes(it, {told.votes[0].id}).minutes is None
