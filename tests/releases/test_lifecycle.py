"""Every kind of paper goes through its whole life, from wherever a release left it.

The kinds share one council for each stage. `-k bill` runs one kind alone.
"""

import re
from contextlib import contextmanager

import pytest

from hub.clock import machine_time
from office.kit.files.content import read_stored_file
from office.papers.outgoing import in_accounts, reached
from office.papers.outgoing.operations import UNISSUED, State
from office.papers.outgoing.recipients import deliveries_of
from office.papers.outgoing.tables import outgoing
from office.papers.signing.report import Verdict
from office.papers.signing.verification import check_pdf
from tests.releases import steps
from tests.releases.lifecycle_helpers import (
    FROZEN,
    KINDS,
    ON_LETTERS,
    exception_for,
    unread_scans,
)
from tests.releases.opening_helpers import NOW, unpack
from tests.releases.papers_helpers import council_at, manifest, papers_at
from tests.releases.serving import served
from tests.releases.writing.kinds import list_kinds
from tests.releases.writing.sessions import COMING, FIRST, secret_items
from tests.support.machine import needs

__all__ = ["unread_scans"]

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(120)]

SIGNED_OUTSIDE = ("convening", "voter-meeting", "letter", "typed")  # in the frozen release
# The council's own people, who get a paper in their accounts.
OWN = re.compile(
    r"(Các )?(thành viên )?(Thường trực HĐND(?!,)|Ban[ ,]|Tổ đại|Đại biểu|Văn phòng)", re.I
)
KEPT_FROM_OWN = ("minutes", "proceedings/minutes", "convening", "voter-meeting", "bill")
NOT_AT_MEETING = {"proceedings/appraisal": ["Thường trực HĐND", "Các đại biểu HĐND"]}
# The bodies with an account to which a paper gives work. All other recipients stay unsent.
REACHED = {
    "question-letter": ["Giám đốc Sở Y tế"],
    "supervision/notice": ["UBND xã Ưu Lộc"],
    "escalation/urge_again": ["Sở Y tế"],
    "escalation/supervision": ["Sở Y tế"],
}
ADDED = {
    "text": "Đề nghị phúc đáp trước Tết",
    "title": "đợt cuối đông",
    "recipients": "Hội Nghề cá",
}
CODE = re.compile(r"\b(?:CV|NV|KN)-\d{4}")
IN_WORD, CORRECTED = "Đề nghị phúc đáp sau Tết", "đã đính chính số liệu"


@contextmanager
def unless_excepted(kind, step):
    """Require that the block succeeds, or that it is not offered if `EXCEPTIONS` says so."""
    why = exception_for(kind, step)
    try:
        yield
    except steps.NotOfferedError:
        assert why, f"{kind} does not offer to {step}"
    else:
        assert not why, f"{kind} can {step} now: remove it from EXCEPTIONS"


@pytest.fixture(scope="module")
def drafts(tmp_path_factory, bundled):
    with council_at("draft", tmp_path_factory.mktemp("draft")) as office:
        yield office, {kind.name: kind for kind in list_kinds(office)}


@pytest.fixture(scope="module")
def council(request, tmp_path_factory, bundled):
    """The council at the stage that the parameter names."""
    stage = request.param
    now = machine_time() if "signed" in stage else None  # the machine dates a test certificate
    with council_at(stage, tmp_path_factory.mktemp(stage), now) as office:
        yield office, papers_at(stage)


def at_stages(*stages):
    """Parametrise by stage and kind. CI takes the first stage whole, and the others' minutes."""
    cases = [
        pytest.param(
            stage, kind, marks=() if stage == stages[0] or kind == "minutes" else pytest.mark.long
        )
        for stage in stages
        for kind in papers_at(stage)
    ]
    return pytest.mark.parametrize(("council", "name"), cases, indirect=["council"], scope="module")


def test_every_kind_is_tested(drafts):
    assert sorted(drafts[1]) == sorted(KINDS)


@needs("pdftotext")
@pytest.mark.parametrize("name", [name for name in KINDS if name not in ON_LETTERS])
def test_a_draft_goes_through_its_whole_life(name, drafts):
    office, kind = drafts[0], drafts[1][name]
    first = steps.submit(office, kind)
    if office.paper(first).pdf:
        # The notice quotes the agenda, and the release put a code into an item's title.
        items = office.meeting(COMING).items.values() if name == "convening" else ()
        quoted = CODE.findall(" ".join(item.title for item in items))
        assert CODE.findall(steps.text_of(office, first)) == quoted
    steps.take_back(office, first, kind.reader)
    typed, added = {}, {}
    for field, words in ADDED.items():
        with unless_excepted(name, f"edit its {field}"):
            typed |= steps.edit(office, kind, field, words)
            added[field] = words
    with unless_excepted(name, "finish in Word"):
        steps.finish_in_word(office, kind, ADDED["text"], IN_WORD)
        added["text"] = IN_WORD
    id = steps.submit(office, kind, **typed)
    if added:
        text = steps.text_of(office, id).casefold()
        assert [words for words in added.values() if words.casefold() not in text] == []
        assert ADDED["recipients"] in office.paper(id).recipients
    steps.sign_in_ink(office, id)
    with unless_excepted(name, "correct"):
        correction = steps.correct(office, kind, id, CORRECTED)
        assert CORRECTED in (text := steps.text_of(office, correction)).casefold()
        assert office.paper(id).notation in text
        steps.sign_in_ink(office, correction)
        steps.annul(office, correction)
    steps.annul(office, id)


@needs("pdftotext")
@pytest.mark.parametrize("name", ON_LETTERS)
def test_a_letters_paper_goes_through_its_whole_life(name, drafts):
    office, kind = drafts[0], drafts[1][name]
    steps.take_back(office, steps.submit(office, kind))
    id = steps.submit(office, kind)
    kind = kind._replace(page=steps.page_of_step(office, id))
    for field, words in ADDED.items():
        steps.edit(office, kind, field, words)
    steps.finish_in_word(office, kind, ADDED["text"], IN_WORD)
    steps.sign_in_ink(office, id)
    assert ADDED["recipients"] in office.paper(id).recipients
    steps.open_page(office.clerk, kind.page)
    kind = kind._replace(page=steps.send(office.clerk, f"{kind.page}/correct"))
    steps.edit(office, kind, "title", CORRECTED)
    steps.sign_in_ink(office, id + 1)
    text = steps.printed_text(office, kind.page).casefold()
    expected = (IN_WORD, ADDED["title"], ADDED["recipients"], CORRECTED, office.paper(id).notation)
    assert [words for words in expected if words.casefold() not in text] == []
    steps.annul(office, id + 1)
    steps.annul(office, id)


@at_stages("submitted", "numbered")
def test_a_waiting_paper_is_issued_in_ink(council, name, monkeypatch):
    office, papers = council
    for module in (reached, in_accounts):  # nobody there has a password
        monkeypatch.setattr(module, "able_to_sign_in", lambda _, people, by_pin: set(people))
    steps.sign_in_ink(office, id := papers[name]["paper"])
    if name in ON_LETTERS:
        assert office.paper(id).notation in steps.printed_text(
            office, steps.page_of_step(office, id)
        )
    office.work(reached.NOTE_SHOWN.name)
    office.work(in_accounts.DELIVER.name)
    with office.office.connect() as connection:
        copies = deliveries_of(connection, [id])[id]
    own = {copy.name for copy in copies if OWN.match(copy.name) and name not in KEPT_FROM_OWN}
    expected = own.difference(NOT_AT_MEETING.get(name, [])).union(REACHED.get(name, []))
    assert {copy.name for copy in copies if copy.sent_on} == expected


@at_stages("partly_signed", "signed")
def test_a_paper_with_signatures_is_sealed(council, name):
    office, papers = council
    id = papers[name]["paper"]
    before = read_stored_file(office.settings, office.paper(id).pdf)
    steps.sign_with_keys(office, id)
    pdf = read_stored_file(office.settings, office.paper(id).pdf)
    assert pdf.startswith(before)  # so the earlier signatures still hold
    assert check_pdf(pdf, office.settings).verdict is Verdict.TEST


@pytest.fixture(scope="module", params=["partly_signed", "issued"])
def marked(request, tmp_path_factory, bundled):
    """A council whose items have just become state secrets."""
    with council_at(request.param, tmp_path_factory.mktemp("marked")) as office:
        assert all(has_pdf(office, name) == (not is_signed_outside(name)) for name in FROZEN)
        placed = [
            (item["session"], item["item"])
            for item in manifest()["items"]
            if item["kind"].startswith(("supervision/", "legal_review/council"))
        ]
        steps.mark_items_secret(office, [*secret_items(office), *placed, (FIRST, "closed")])
        yield office


def is_signed_outside(name):
    return name.partition("/")[0] in SIGNED_OUTSIDE


def has_pdf(office, name):
    paper = papers_at("submitted")[name]
    path = f"/office/signing/{paper['paper']}/pdf"
    return office.visitor(paper["reader"]).browser.get(path).is_success


@pytest.mark.parametrize("name", FROZEN)
def test_a_paper_becomes_a_state_secret(name, marked):
    paper = papers_at("submitted")[name]
    with unless_excepted(name, "mark secret"):
        if is_signed_outside(name):
            steps.erase_entry(marked, paper["paper"])
            assert paper["title"] not in marked.paper(paper["paper"]).title
        elif has_pdf(marked, name):
            raise steps.NotOfferedError


@pytest.mark.parametrize("release", ["80af6fd7", "0e26858e"])
def test_an_older_releases_waiting_papers_are_issued_and_annulled(release, tmp_path, bundled):
    with served(unpack(release, "demo", tmp_path), NOW) as office:
        with office.office.connect() as connection:
            query = outgoing.select().where(outgoing.c.state.in_(UNISSUED))
            waiting = connection.execute(query).all()
        assert {paper.state for paper in waiting} == {State.ENTERED, State.SIGNING}
        for paper in waiting:
            steps.sign_in_ink(office, paper.id)
            steps.annul(office, paper.id)
