"""What a real hub lends a tablet, and when it takes the key back."""

import email
import json

import pytest

from hub.auth import sessions
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.conftest import DISCUSSED, OPENED, OTHERS, present
from tests.delegate_ui.sitting import CHAIR, DISCUSSION, HA, council
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.documents.offline.helpers import leased
from tests.office.sessions.documents.papers import TEXT, Papers


def pack(visitor: Visitor, version: int, page: int) -> dict[str, bytes]:
    answer = visitor.browser.get(f"/shelf/versions/{version}/packs/{page}")
    assert 0 < float(answer.headers["x-pause"]) < 1
    head = f"content-type: {answer.headers['content-type']}\r\n\r\n".encode()
    parts = [*email.message_from_bytes(head + answer.content).walk()][1:]
    return {
        str(part.get_param("name", header="content-disposition")): content
        for part in parts
        if isinstance(content := part.get_payload(decode=True), bytes)
    }


def test_packs_hold_only_what_this_person_may_keep(office: Secretariat, papers: Papers) -> None:
    long, never, gone = papers.add(TEXT * 2), papers.add(), papers.add()
    papers.keep(never, "never")
    papers.withdraw(gone)
    draft, theirs, earlier = papers.add(issued=False), papers.add(to=["A2"]), papers.add(session=7)
    delegate = office.opens().visitor("A5", Door.SEAT)
    first, rest = pack(delegate, long, 1), pack(delegate, long, 5)
    assert (len(first), [name for name in rest if "words" in name]) == (12, ["5/words", "6/words"])
    page = f"/shelf/versions/{long}/pages/2"
    assert first["2/picture"] == delegate.browser.get(page).content
    assert json.loads(first["2/words"]) == delegate.browser.get(f"{page}/words").json()
    for version, number in (
        (long, 7),
        *((one, 1) for one in (never, gone, draft, theirs, earlier)),
    ):
        assert delegate.browser.get(f"/shelf/versions/{version}/packs/{number}").status_code == 404
    assert office.visitor("C1").browser.get(f"/shelf/versions/{draft}/packs/1").status_code == 404
    listed = delegate.browser.get("/shelf").json()["documents"]
    assert not any(one["opened"] for document in listed for one in document["versions"])


@pytest.mark.slow
def test_no_pack_leaves_the_hub_while_a_vote_is_open(office: Secretariat, papers: Papers) -> None:
    version = papers.add()
    asked = CHAIR, PrepareVote(title="Nghị quyết", item=DISCUSSION, seconds=600)
    opened = CHAIR, lambda meeting: OpenVote(vote=meeting.rooms["hall"].vote)
    office.opens(council(), OPENED, present(*OTHERS, HA), DISCUSSED, asked, opened)
    browser = office.visitor(HA, Door.SEAT).browser
    assert browser.get(f"/shelf/versions/{version}/packs/1").status_code == 503
    assert browser.get(f"/shelf/versions/{version}/pages/1").status_code == 200


def signs_in(tablet: Visitor, office: Secretariat, person: str) -> None:
    pin = office.pin_of(person)
    tablet.open("/sign-in")
    tablet.send("/sign-in/number", number=str(office.account(person).number))
    assert tablet.send("/sign-in/pin", pin=pin).headers["location"] == "/tablet"


@pytest.mark.slow
def test_the_key_is_one_persons_on_one_device_and_goes_with_the_sign_in(
    office: Secretariat,
) -> None:
    tablet = office.opens().stranger()
    signs_in(tablet, office, "A5")
    key = leased(tablet)
    assert key != leased(office.visitor("A5", Door.SEAT))
    tablet.browser.cookies.delete("nt-seat")  # as when the sign-in runs out
    tablet.open("/tablet")
    assert tablet.cookie("nt-copies") == f"{b'A5'.hex()}."
    assert "set-cookie" not in tablet.open("/tablet").headers
    signs_in(tablet, office, "A5")
    assert tablet.cookie("nt-copies") is not None
    assert leased(tablet) == key
    signs_in(tablet, office, "A6")
    assert tablet.cookie("nt-copies") is None
    assert leased(tablet).partition(".")[2] not in key
    sessions.revoke_person(office.hub.doors, "A6", ActingUser("C1", ""), office.hub.clock.now())
    tablet.open("/shelf")
    assert tablet.cookie("nt-copies") is None
    signs_in(tablet, office, "A5")
    leased(tablet)
    tablet.open("/account")
    tablet.send("/sign-out?door=seat")
    assert tablet.cookie("nt-copies") is None


def test_the_worker_names_only_files_that_anybody_gets(office: Secretariat, bundled: None) -> None:
    browser = office.opens().stranger().browser
    worker = browser.get("/tablet-worker.js")
    assert worker.headers["cache-control"] == "no-store"
    told = json.loads(worker.text.splitlines()[0].removeprefix("const OFFLINE = ").rstrip(";"))
    page, app = browser.get(told["page"]).text, browser.get("/tablet.webmanifest").json()
    named = [name in page for name in told["files"] if "woff2" not in name]
    assert named == [True, True, False]  # the script for large text is loaded when it is needed
    assert "main-" not in page
    for path in (*told["files"], *(icon["src"] for icon in app["icons"])):
        assert browser.get(path).status_code == 200, path
    script = browser.get(next(name for name in told["files"] if name.endswith(".js"))).text
    assert "/live?" not in script
    assert "nghitruong.ballot" not in script
