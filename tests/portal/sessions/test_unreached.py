"""The portal does not say that a delegate who was cut off declined to vote."""

import csv

import pytest
from msgspec.structs import asdict

from hub.bulletin import Bulletin
from nghitruong.app.bulletins import public_summary
from office.public.publishing.sessions.serializers import SessionSerializer
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.unreached_helpers import with_two_votes

CUT_OFF = "Mất kết nối, không có phiếu"


@pytest.mark.slow
def test_pages_count_them_apart_and_open_data_keep_their_meaning(reader, public):
    record, named, _ = with_two_votes()
    session = SessionSerializer(account_of(record), names=True).session()
    reader.publish(**asdict(session))
    public.rebuilt(lambda: 0.0)
    public.portal.heard.take(Bulletin(record.meeting.at, 1, *public_summary(record.meeting)))
    vote = session.vote_by_id[named]
    said = reader.read(vote.path)
    assert "Có mặt không bấm 3" in said
    assert f"{CUT_OFF}, 2 đại biểu Nguyễn Văn A69" in said
    live = reader.read("/live", "//body")
    assert "Không bấm 0, vắng mặt 15. Không có phiếu, có thể do mất kết nối: 2." in live

    def rows(name):
        return csv.DictReader(reader.guest.open(f"/data/{name}.csv").text.splitlines())

    (row,) = (it for it in rows("votes") if it["id"] == named)
    assert (row["not_voted"], row["cut_off"], row["unreported"]) == ("5", "2", "0")
    assert [it["choice"] for it in rows("ballots") if it["unreached"]] == ["not_voted"] * 2
    assert reader.guest.open(f"/data{vote.path}.json").json()["unreached"] == {"cut_off": 2}


def test_nobody_is_named_where_names_are_not_published():
    record, named, _ = with_two_votes()
    vote = SessionSerializer(account_of(record), names=False).session().vote_by_id[named]
    assert (vote.unreached, vote.unreached_names) == ({"cut_off": 2}, {})
