"""What is never in the audit log."""

import json
import re

import pytest

from hub.auth import accounts
from hub.auth.service import Door
from hub.meeting.kinds import Choice, Form
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_end import CloseVote
from office.administration.admin.audit.entries import LogEntry
from office.administration.admin.audit.queries import LogFilter, read_log
from office.casework.letters.tables import looks
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.doing.tables import links
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.oversight.centre.api_keys.tables import api_keys
from tests.hub.auth.hall import HA, THE_HUB
from tests.hub.crowd import all_ask, all_see, council, open_vote, prepare_vote, screens
from tests.hub.meeting.sentences import CHAIR
from tests.office.administration.admin.audit.helpers import forward, logged_ids
from tests.office.administration.admin.audit.reading import LOG, exported
from tests.office.casework.letters.counter import WHY, permit, receive
from tests.office.casework.letters.identity_helpers import LOOK, NAMING, tells
from tests.office.papers.registers.desk import fill


@pytest.mark.slow
def test_no_denouncer_or_key_is_in_the_page_the_export_or_the_collector(backoffice, collector):
    clerk, admin = backoffice.clerk, permit(backoffice)
    receive(clerk, "denunciation", summary=NAMING, neutral="Báo có sai phạm.")
    assert tells(fill(clerk, LOOK, field="name", reason=WHY).text)
    assert len(backoffice.rows(looks, "id")) == 1
    admin.open("/office/centre/keys")
    made = admin.fill_in("/office/centre/keys", name="Nền tảng", purpose="data")
    secrets = [re.search(r"nt_[0-9a-f]{48}", made.text)[0], *backoffice.rows(api_keys, "digest")[0]]
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        link = tx.insert(links, task=1, body="unit:1", address="so@example.test")
        task_key = LINKS.keys.new(tx.connection, link, tx.now)
    seat_key = backoffice.link_for(HA)
    delegate = backoffice.signed_in(HA, Door.SEAT)
    for path in (f"/task/{task_key}", f"/link/{seat_key}", f"/office/audit?key={task_key}"):
        delegate.open(path)
    card = accounts.new_card(backoffice.doors, HA, THE_HUB, backoffice.now)
    secrets += [
        task_key,
        seat_key,
        card,
        *(it.value for it in admin.browser.cookies.jar if len(it.value) > 20),
    ]

    collector.start()
    forward(backoffice)
    sent = json.dumps(collector.received(len(logged_ids(backoffice))), ensure_ascii=False)
    for everything in (sent, str(exported(admin)), admin.open(LOG).text):
        assert "so@example.test" in everything
        assert "Nền tảng" in everything
        assert tells(everything) == []
        assert [secret for secret in (*secrets, WHY) if secret in everything] == []


@pytest.mark.slow
async def test_a_secret_vote_adds_nothing_to_the_log(hub):
    def entries() -> list[LogEntry]:
        office = open_office(hub.data)
        try:
            return list(read_log(hub.engine, office, LogFilter()))
        finally:
            office.dispose()

    prepare_vote(hub, form=Form.SECRET)
    hub.start()
    async with screens(hub, council(85)[:3]) as tablets, hub.screen(CHAIR, "desk") as desk:
        before = entries()
        vote = await open_vote(desk)
        await all_see(tablets, "vote", desk.numbers["vote"])
        choices = Choice.FOR, Choice.AGAINST, Choice.FOR
        await all_ask(tablets, (DropSecretBallot(vote=vote, choice=it) for it in choices))
        await desk.ask(CloseVote(vote=vote))
        await desk.until(lambda parts: parts["vote"]["stage"] == "closed")
        assert desk.parts["vote"]["tally"]["against"] == 1
        assert before
        assert entries() == before
