"""In random sessions, every place agrees on every decision and the advice reaches the closing."""

import re
from random import Random

import pytest

from hub.meeting.base import HALL
from hub.meeting.kinds import SceneKind
from hub.meeting.state.meeting import Scene
from hub.meeting.viewers import ViewerKind
from office.decisions.record.account import Account
from office.decisions.record.archive.akoma import debate_xml
from office.decisions.record.drafting.minutes import draft
from office.decisions.record.resolutions.decided import draft_decisions
from office.public.publishing.sessions.journal_notes import overturned
from office.public.publishing.sessions.removals import without_overturned
from office.public.publishing.sessions.serializers import SessionSerializer
from portal.sessions.teaser import count_verdicts
from tests.chair_console.gold.decisions_helpers import SEEDS, shown
from tests.chair_console.gold.key import GoldKey
from tests.chair_console.gold.troubled import DRAFTS, PROGRAMME, TroubledSession, trouble
from tests.office.decisions.record.accounts import account_of_rows

IN_MINUTES = {
    "annulled": "hủy",
    "replaced": "không còn giá trị",
    "rejected": "không",
    "adopted": "thông qua",
}


@pytest.mark.parametrize("seed", SEEDS)
def test_every_place_agrees_and_the_advice_ends_in_a_lawful_closing(
    key: GoldKey, seed: int
) -> None:
    walk, checked = TroubledSession(key, Random(seed)), set()

    def between_presses(_: object) -> None:
        if (state := (len(walk.book), len(walk.annulled))) not in checked:
            checked.add(state)
            check_screens(walk)
            check_proceedings(walk)
        trouble(walk)

    walk.to_the_end(between_presses, most=300)
    check_screens(walk)
    account = account_of_rows(walk.batch.chain.rows)
    check_closing(walk, account)
    check_papers(walk, account)
    check_portal(walk, account)


def check_screens(walk: TroubledSession) -> None:
    on_desk = walk.key.says(walk.meeting, HALL, walk.now)["outcomes"]
    on_tablet = walk.key.words(shown(walk, "votes", ViewerKind.FLOOR))
    for vote, (matters, passed) in walk.book.items():
        assert on_desk[vote] == on_tablet[vote] == walk.outcome(vote)
        fixed = Scene(follow=False, kind=SceneKind.RESULT, vote=vote)
        wall = shown(walk, "scene", ViewerKind.HALL, scene=fixed).get("vote", {})
        on_wall = wall["result"]["passed"] if wall.get("id") == vote else None
        assert on_wall == (
            passed if all(walk.standing.get(one) == vote for one in matters) else None
        )


def check_proceedings(walk: TroubledSession) -> None:
    panel, standing, order = (
        shown(walk, "proceedings", ViewerKind.DESK),
        walk.standing,
        list(walk.book),
    )
    amendments = {f"amendment {key}": one for key, one in panel.get("amendments", {}).items()}
    listed = (
        one for series in panel.get("series", {}).values() for one in series["parts"].values()
    )
    for matter, row in (amendments | {one["item"]: one for one in listed}).items():
        if row["outcome"] != "under_way":
            expected = walk.outcome(standing[matter]) if matter in standing else "waiting"
            assert row["outcome"] == expected
    for matter, row in amendments.items():
        if whole := standing.get(row["item"]):
            assert order.index(standing[matter]) < order.index(whole)


def check_closing(walk: TroubledSession, account: Account) -> None:
    assert DRAFTS.keys() <= walk.standing.keys()
    if PROGRAMME in walk.meeting.items or any(PROGRAMME in one for one, _ in walk.book.values()):
        assert walk.outcome(walk.standing[PROGRAMME]) == "adopted"
    assert not [one.id for one in account.export.agenda if one.left_open]
    assert {
        walk.meeting.items[one].stage
        for one in walk.meeting.procedure.reopened
        if one not in DRAFTS
    } <= {"finished"}


def check_papers(walk: TroubledSession, account: Account) -> None:
    lines = draft(account)
    minutes = {one.key: one for one in lines}
    for vote in walk.book:
        line = minutes[f"result:{vote}"]
        verdict = " ".join(line.bold or [line.text]).lower()
        assert next(one for one, words in IN_MINUTES.items() if words in verdict) == walk.outcome(
            vote
        )
        versions = minutes[f"version:{vote}"].text if walk.voted_versions[vote] else ""
        assert list(map(int, re.findall(r"lần (\d+)", versions))) == walk.voted_versions[vote]
    resolutions = {one.item: (one.vote, one.passed) for one in draft_decisions(account)}
    assert resolutions == {
        item: (walk.standing[item], walk.book[walk.standing[item]][1]) for item in DRAFTS
    }
    archive = debate_xml(account, lines, "vi").decode()
    votings = dict(re.findall(r'<voting eId="voting_(\d+)"[^>]*outcome="#(\w+)"', archive))
    assert votings == {vote: walk.outcome(vote) for vote in walk.standing.values()}


def check_portal(walk: TroubledSession, account: Account) -> None:
    standing, rows = walk.standing, walk.batch.chain.rows
    public = without_overturned(
        SessionSerializer(account, names=True).session(), overturned(walk.meeting)
    )
    assert not public.outdated
    assert {one.id: one.passed for one in public.votes} == {
        vote: walk.book[vote][1] for vote in standing.values()
    }
    assert all(public.item_by_id[item].vote == standing[item] for item in DRAFTS)
    outcomes = [walk.outcome(standing[item]) for item in (PROGRAMME, *DRAFTS) if item in standing]
    assert count_verdicts(public) == {one: outcomes.count(one) for one in ("adopted", "rejected")}
    # What was published halfway keeps no result that has fallen since.
    opened = [row.number for row in rows if row.name == "VotePrepared"]
    early = SessionSerializer(
        account_of_rows(rows[: opened[len(opened) // 2]]), names=True
    ).session()
    early = without_overturned(early, overturned(walk.meeting))
    assert early.vote_by_id.keys() <= set(standing.values())
    assert all(early.item_by_id[item].vote in ("", standing[item]) for item in DRAFTS)
