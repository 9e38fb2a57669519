"""Every page and file says the same of an election, its resolution and an amendment."""

import csv
import io

import pytest
from msgspec.structs import replace

from db.engine import write
from hub.meeting.kinds import VoteKind
from hub.meeting.votes.descriptions import Description
from office.public.publishing.sessions.serializers import SessionSerializer
from office.public.publishing.tables import annulled_votes
from tests.hub.record.election_export_helpers import played
from tests.office.decisions.record.accounts import account_of_rows
from tests.office.decisions.record.archive.sessions import RESOLUTION

pytestmark = pytest.mark.slow

CONFIRMING = "Nghị quyết xác nhận kết quả bầu Phó Chủ tịch"
SECOND_ROUND = "Bình, Phó Chủ tịch UBND: 44/85 phiếu"


def rows(reader, name):
    content = reader.guest.browser.get(f"/data/{name}.csv").content.decode("utf-8-sig")
    return list(csv.DictReader(io.StringIO(content)))


def publish_election(reader, **changes):
    play = played()
    play.by_hands(CONFIRMING)
    told = SessionSerializer(account_of_rows(play.chain.rows), names=False).session()
    votes = tuple(replace(vote, item="nq", **changes) for vote in told.votes[-3:])
    agenda = (replace(reader.session.item_by_id["nq"], vote=votes[-1].id, title="Bầu cử"),)
    reader.publish(votes=votes, agenda=agenda)


def test_an_election_shows_who_won_each_round_apart_from_its_resolution(reader):
    publish_election(reader)
    for said in (
        reader.read("/sessions/1", "//*[@id='item-nq']"),
        reader.read("/sessions/1/votes"),
    ):
        assert "An, Phó Chủ tịch UBND: 50/85 phiếu" in said
        assert f"Bầu cử, vòng 2: Trúng cử {SECOND_ROUND}" in said
        assert "Thông qua nghị quyết xác nhận" in said
    assert SECOND_ROUND in reader.guest.browser.get("/feeds/sessions.atom").text
    kinds = [(row["kind"], row["round"]) for row in rows(reader, "votes")]
    assert kinds == [("election", "1"), ("election", "2"), ("confirmation", "")]
    assert rows(reader, "candidates")[-1]["post"] == "Phó Chủ tịch UBND"


def test_an_older_edition_claims_no_kind_and_still_names_the_winner(reader):
    publish_election(reader, description=None)
    said = reader.read("/sessions/1", "//*[@id='item-nq']")
    assert "Trúng cử Bình: 44/85 phiếu" in said
    assert f"“{CONFIRMING}”: Thông qua (" in said
    assert {row["kind"] + row["round"] for row in rows(reader, "votes")} == {""}


def test_the_agenda_says_that_an_items_result_fell(reader):
    fallen, said = reader.session.vote_by_id[reader.session.item_by_id["nq"].vote], "đã bị hủy"
    agenda = (replace(reader.session.item_by_id["nq"], vote=""),)
    reader.publish(votes=(), agenda=agenda)
    assert said not in reader.read("/sessions/1", "//*[@id='item-nq']")
    with write(reader.street.house.office) as connection:
        connection.execute(annulled_votes.insert().values(session=1, vote=fallen.id))
    reader.publish(votes=(), agenda=agenda, venue="Hội trường mới")
    assert said in reader.read("/sessions/1", "//*[@id='item-nq']")


def test_an_amendment_names_its_draft_everywhere(reader):
    whole = next(vote for vote in reader.session.votes if vote.names)
    vote = replace(whole, title="Giảm mức", description=Description(VoteKind.AMENDMENT, ("nq",)))
    reader.publish(votes=(vote,))
    delegate = f"/delegates/{next(iter(vote.names))}"
    for path in (
        "/sessions/1/votes",
        vote.path,
        delegate,
        "/feeds/sessions.atom",
        "/data/votes.json",
    ):
        said = reader.guest.browser.get(path).text
        assert "thông qua sửa đổi" in said.lower(), path
        assert f"Dự thảo (mục 2): {RESOLUTION}" in said, path
    ((kind, items, passed),) = [
        (it["kind"], it["items"], it["passed"]) for it in rows(reader, "votes")
    ]
    assert (kind, items, passed) == ("amendment", "nq", "true")
