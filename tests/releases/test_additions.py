"""What 0.5.0 added to a council's data opens today, and the work on it goes on."""

import json
from contextlib import closing
from datetime import date, timedelta

import pytest
from lxml import html
from sqlalchemy import select

from hub.auth import accounts
from hub.meeting.kinds import VoteStage
from hub.meeting.state.loss_state import LossEffect
from hub.meeting.votes.losses import AcceptLoss, held_votes
from nghitruong.__main__ import main
from office.administration.admin.health.installation import Installation
from office.administration.admin.health.runner import run_checks
from office.council.roster.contacts import load_contacts
from office.council.roster.paths import HANDOVER
from office.council.roster.queries import delegates_on, list_terms
from office.public.rewording.store import PATH as REWORDING
from office.public.rewording.tables import entries
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import a_hub
from tests.office.council.roster.lists import panel
from tests.office.papers.paperwork import in_word
from tests.office.public.publishing.council import portal_on
from tests.releases import steps
from tests.releases.opening_helpers import (
    WRITTEN,
    assert_rows_survive,
    assert_shown,
    assert_verifies_as_then,
    opened,
    read_member,
    unpack,
)
from tests.releases.serving import served
from tests.releases.writing import briefs
from tests.releases.writing.kinds import list_kinds
from tests.releases.writing.terms import LEAVER, NAMESAKE, NEWCOMER
from tests.releases.writing.word_versions import DOWNLOADED, IN_WORD, LATER
from tests.support.failures import expects_error

RELEASE = "e35f973cc"
NOW, FIRST_DAY = WRITTEN[RELEASE], date(2026, 12, 31)
PARTED = "HG086"  # the id that the later namesake got
pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(120)]


@pytest.fixture(scope="module")
def manifest():
    return json.loads(read_member(RELEASE, "everyday/kept/manifest.json"))


@pytest.fixture(scope="module")
def office(tmp_path_factory, bundled):
    """The everyday council. No test changes what another one reads."""
    data = unpack(RELEASE, "everyday/data", tmp_path_factory.mktemp("everyday"))
    with served(data, NOW) as office:
        yield office


@pytest.fixture
def new_term(tmp_path, bundled):
    with served(unpack(RELEASE, "term", tmp_path), NOW) as office:
        yield office


@pytest.mark.slow
@pytest.mark.parametrize("folder", ["lost", "term", "everyday/data"])
def test_every_row_survives_and_verifies_as_it_did_then(folder, tmp_path, capsys):
    data = unpack(RELEASE, folder, tmp_path)
    assert_rows_survive(data, NOW)
    assert_verifies_as_then(data, capsys)


def test_recorded_losses_keep_their_effects_and_stay_in_health(tmp_path):
    with opened(unpack(RELEASE, "lost", tmp_path), NOW) as app:
        meeting = app.meetings[1].processor.meeting
        with closing(Installation(app.settings, NOW, "en", running=False)) as installation:
            findings = run_checks(installation, ["journal"])["journal"]
    assert [
        (it.loss.restored, lost.effect, len(lost.voters), it.accepted_at is not None)
        for it in meeting.losses
        for lost in it.loss.votes
    ] == [
        (42, LossEffect.RESTORED, 0, True),
        (40, LossEffect.ANNULLED, 40, True),
        (0, LossEffect.HELD, 40, False),
    ]
    restored, annulled, held = meeting.votes.values()
    assert (restored.tally.in_favour, restored.result.passed) == (50, True)
    assert annulled.stage is VoteStage.ANNULLED
    assert ([lost.vote for lost in held_votes(meeting)], len(held.ballots)) == ([held.id], 11)
    assert [(it.code, it.values["ballots_lost"]) for it in findings] == [
        ("journal_lost", count) for count in (40, 40, 0)
    ]


@pytest.mark.slow
async def test_the_chair_goes_on_from_a_loss_that_was_recorded_before_the_upgrade(
    tmp_path, bundled
):
    data = unpack(RELEASE, "lost", tmp_path)
    with a_hub(data, ForkedHub) as hub:
        async with hub.start().screen(CHAIR, "desk") as desk:
            await desk.ask(AcceptLoss(number=208))
    with opened(data, NOW) as app:
        meeting = app.meetings[1].processor.meeting
    assert held_votes(meeting) == []
    assert (meeting.votes["195"].stage, len(meeting.votes["195"].ballots)) == (VoteStage.OPEN, 11)


@expects_error("the journal lost events; 42 were put back")
def test_events_that_only_a_released_tail_holds_are_put_back(tmp_path, capsys):
    data = unpack(RELEASE, "behind", tmp_path)
    verify = ["verify", "--json", "--data", str(data)]
    assert main(verify) == 2
    assert json.loads(capsys.readouterr().err)["what"] == "events_lost"
    with opened(data, NOW) as app:
        [vote] = app.meetings[1].processor.meeting.votes.values()
    assert (vote.stage, vote.tally.in_favour) == (VoteStage.DECLARED, 50)
    assert main(verify) == 0


def serving(office, day):
    with office.office.connect() as connection:
        return delegates_on(connection, day)


def test_an_ended_term_keeps_its_delegates_and_what_was_handed_over(new_term):
    last_day = FIRST_DAY - timedelta(days=1)
    with new_term.office.connect() as connection:
        terms = [(term.name, term.last_day) for term in list_terms(connection)]
    assert terms == [("XX", None), ("XIX", last_day)]
    old, new = serving(new_term, last_day).keys(), serving(new_term, FIRST_DAY).keys()
    assert (old - new, new - old) == ({LEAVER.person, NAMESAKE}, {NEWCOMER.person, PARTED})
    assert accounts.find(new_term.app.doors, LEAVER.person).closed
    question = new_term.read("/office/written-questions/3")
    assert "30/12/2026. Văn bản trả lời chuyển cho đại biểu Đoàn Mỹ Duyên." in question
    new_term.clerk.open(HANDOVER)
    assert panel(new_term.clerk, "staying").startswith("Tái cử (84)")
    assert "Không còn tài khoản đang mở" in panel(new_term.clerk, f"holder-{LEAVER.person}")


def address_of(office, person):
    with office.office.connect() as connection:
        return load_contacts(connection)[person].email


def test_parted_people_keep_their_doubtful_ballots_and_can_be_joined_again(new_term):
    page = "/office/partings/1"
    assert "Phiếu chưa rõ do ai bấm 7" in new_term.read(page)
    later = serving(new_term, FIRST_DAY)[PARTED]
    assert (later.name, later.born) == ("Đào Duy Mẫn", "1994-02-01")
    assert address_of(new_term, NAMESAKE) == ""

    new_term.send(page, f"{page}/rejoin")
    assert serving(new_term, FIRST_DAY).keys() & {NAMESAKE, PARTED} == {NAMESAKE}
    assert address_of(new_term, NAMESAKE) == "hg050@hdnd.example"


@pytest.mark.slow
@pytest.mark.parametrize("name", DOWNLOADED)
def test_a_marked_file_brings_its_own_edit_and_keeps_a_colleagues(name, office):
    """Only the file's marks tell that the colleague's words were not deleted in Word."""
    [kind] = (kind for kind in list_kinds(office) if kind.name == DOWNLOADED[name])
    edit = "Đề nghị phúc đáp trong quý hai"
    content = in_word.edited(read_member(RELEASE, f"everyday/kept/{name}.docx"), {IN_WORD: edit})
    visitor, page = steps.open_draft(office, kind)
    form_at = f"{page}/word" if f"{page}/word" in steps.links_of(visitor) else page
    in_word.preview(visitor, page, content, form_at=form_at).raise_for_status()
    ticked = html.fromstring(visitor.page).xpath("//input[@name='take'][@checked]")
    [change] = (tick.xpath("string(ancestor::*[self::li or self::tr][1])") for tick in ticked)
    assert "quý hai" in change
    assert in_word.take(visitor, page).is_redirect, visitor.refusal()
    text = office.read(page, kind.reader)
    assert (edit in text, LATER in text) == (True, True)


def texts(lines):
    return ["".join(text for text, _ in line["pieces"]) for line in lines]


def test_a_brief_keeps_its_hidden_line_answer_and_links(office):
    office.clerk.open(briefs.PREVIEW)  # it asks for the papers to be read again
    office.work(briefs.PREPARE.name)
    parts = briefs.brief_of(office)
    assert texts(parts["decisions"])[0].startswith("Tổng mức đầu tư dự kiến là 1.145 tỷ đồng")
    assert [line["aside"] for line in parts["appraisal"]] == ["Chưa ghi trả lời", briefs.ANSWER]
    assert texts(parts["appraisal"])[1] == "Đề nghị làm rõ nguồn vốn."
    assert "Hoàn thành kè chống sạt lở sông Trầm" in texts(parts["promises"])[0]
    assert any("Bờ biển thôn Tân An bị xâm thực" in text for text in texts(parts["petitions"]))

    office.clerk.open(briefs.PREVIEW)
    [key] = html.fromstring(office.clerk.page).xpath(
        "//form[.//*[@name='act'][@value='show']]//*[@name='line']/@value"
    )
    office.send(briefs.PREVIEW, act="show", line=key)
    assert "Tuyến chính dài 14,2 km" in texts(briefs.brief_of(office)["decisions"])[0]


def test_masks_hide_names_and_leave_ordinary_words(office, manifest):
    summaries = {
        "denunciation": "Công khai tài sản sai, ông […] đã hỏi Công an xã.",
        "complaint": "Ông […] khiếu nại Sở Tài chính về Tài sản bị thu hồi.",
        "sealed": "Công khai tài sản ở Công trình kè chưa đúng.",
    }
    for name, summary in summaries.items():
        assert summary in office.read(f"/office/letters/{manifest[name]}")
    answer = "Sở Tài chính đã gặp ông […]. Cầu thuộc Tài sản công, đã sửa như ông […] đề nghị."
    with portal_on(office.office, office.settings, office.now) as citizen:
        assert_shown(citizen, {f"/petitions/{manifest['erased']['code']}": answer})


def test_a_doubtful_word_is_still_listed_and_can_be_reworded(office, manifest):
    query = select(entries.c.id).filter_by(
        kind="doubt", source="letter", row_id=manifest["doubtful"]
    )
    with office.office.connect() as connection:
        page = f"{REWORDING}/{connection.scalars(query).one()}"
    office.clerk.open(page)
    assert (
        "do <mark>Trường</mark> giữ"
        in office.clerk.fill_in(page, reason="Rà soát tên người viết đơn").text
    )
    steps.send(office.clerk, page, act="save", text="Ông Trường giữ biên lai.")
    assert "Ông […] giữ biên lai." in office.read(f"/office/letters/{manifest['doubtful']}")
