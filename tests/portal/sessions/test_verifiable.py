"""A verifiable vote's result is the same on every public page, with its notice and its code."""

import csv

import msgspec
import pytest
from msgspec.structs import asdict

from hub.bulletin import Bulletin
from nghitruong.app.bulletins import public_summary
from office.public.publishing.sessions.public import Vote
from office.public.publishing.sessions.serializers import SessionSerializer
from tests.hub.record.boxed import Boxed
from tests.hub.served import a_hub
from tests.office.decisions.record.accounts import account_of

NOTICE = "chưa được chuyên gia độc lập thẩm định"


@pytest.fixture(scope="module")
def held(tmp_path_factory):
    with a_hub(tmp_path_factory.mktemp("held")) as hub:
        yield Boxed(hub).eventful()


@pytest.fixture
def vote(held, reader, public):
    session = SessionSerializer(account_of(held), names=True).session()
    reader.publish(**asdict(session))
    public.rebuilt(lambda: 0.0)  # a bulletin is soon forgotten
    public.portal.heard.take(Bulletin(held.meeting.at, 1, *public_summary(held.meeting)))
    return session.vote_by_id[held.vote_id]


@pytest.mark.slow
def test_pages_tell_who_got_no_ballot_apart_from_who_cast_none(held, reader, vote):
    for path in (vote.path, "/live"):
        said = reader.read(path, "//body")
        assert all(it in said for it in (NOTICE, held.code, "2 đại biểu có mặt không nhận được"))
        assert held.vote.box.election not in reader.guest.page
    assert "Không bấm 6, vắng mặt 5." in said
    assert "Không nhận được phiếu 2" in reader.read(vote.path)
    assert (vote.counts["not_voted"], sum(vote.counts.values())) == (6, 85)
    for path in ("/sessions/1/votes", f"/sessions/1/votes/{held.rating}", "/feeds/sessions.atom"):
        assert NOTICE in reader.guest.open(path).text


@pytest.mark.slow
def test_open_data_agree(held, reader, vote):
    table, event = (reader.guest.open(it) for it in ("/data/votes.csv", f"/data{vote.path}.json"))
    row = next(it for it in csv.DictReader(table.text.splitlines()) if it["id"] == vote.id)
    assert (row["not_voted"], row["unissued"], row["box_code"]) == ("6", "2", held.code)
    assert {"option": "unissued", "value": 2} in event.json()["counts"]
    for said in (table.text, event.text):
        assert (NOTICE in said, held.vote.box.election in said) == (True, False)


def test_a_vote_in_an_earlier_edition_still_opens(reader):
    stored = msgspec.to_builtins(vote := reader.session.votes[0])
    del stored["box_code"], stored["unissued"]
    assert msgspec.convert(stored, Vote) == vote
    assert NOTICE not in reader.read(vote.path)
