"""A vote is described by its kind, its drafts and its round."""

import pytest
from msgspec.structs import replace

from hub.meeting.kinds import SeriesKind, SubjectKind
from hub.meeting.state.procedure_state import Draft, Series
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.descriptions import Candidacy, describe
from tests.hub.record.election_export_helpers import played

RESOLUTION = "Thông qua dự thảo Nghị quyết về bảng giá đất"


@pytest.fixture(scope="module")
def meeting():
    """An election in two rounds, and a list of two drafts of which one was taken out."""
    held = played().meeting
    parts = {
        "1": Draft(id="1", title=RESOLUTION, item="2", out_by="A5"),
        "2": Draft(id="2", title="Học phí", item="3"),
    }
    series = {"list": Series(id="list", kind=SeriesKind.CONSENT, title="", parts=parts)}
    return replace(held, procedure=replace(held.procedure, series=series))


def described(meeting, title, about=None, item=None):
    first = next(iter(meeting.votes.values()))
    return describe(meeting, replace(first, id="9999", title=title, about=about, item=item))


@pytest.mark.parametrize(
    ("title", "kind"),
    [
        (RESOLUTION, "resolution"),
        ("Điều 3 của dự thảo Nghị quyết", "other"),
        ("Nghị quyết xác nhận kết quả bầu Phó Chủ tịch", "confirmation"),
        ("Nghị quyết về việc bầu Phó Chủ tịch", "confirmation"),
        ("Miễn nhiệm Phó Chủ tịch đối với ông An", "relief"),
        ("Nghị quyết miễn nhiệm Phó Chủ tịch", "resolution"),
        ("Hình thức biểu quyết việc miễn nhiệm", "other"),
    ],
)
def test_a_plain_vote_is_known_by_its_title(meeting, title, kind):
    assert described(meeting, title).kind == kind


@pytest.mark.parametrize(
    ("about", "kind", "items"),
    [
        (Subject(kind=SubjectKind.AMENDMENT, of="7"), "amendment", ("1",)),
        (Subject(kind=SubjectKind.ISSUE, of="7", part="1"), "issue", ("1",)),
        (Subject(kind=SubjectKind.ISSUE, of="list", part="1"), "resolution", ("2",)),
        (Subject(kind=SubjectKind.CONSENT, of="list"), "drafts", ("3",)),
        (Subject(kind=SubjectKind.WHOLE, of="7"), "resolution", ("1",)),
        (Subject(kind=SubjectKind.PROCEDURE), "procedure", ("1",)),
        (Subject(kind=SubjectKind.PROCEDURE, of="7", part="candidates"), "candidates", ("1",)),
        (Subject(kind=SubjectKind.AGENDA), "agenda", ("1",)),
        (Subject(kind=SubjectKind.AGENDA, of="7"), "agenda_change", ("1",)),
    ],
)
def test_a_subject_outweighs_the_title(meeting, about, kind, items):
    description = described(meeting, RESOLUTION, about, "1")
    assert (description.kind, description.items) == (kind, items)


def test_each_line_of_an_election_has_its_post_and_round(meeting):
    first, second = (describe(meeting, vote) for vote in meeting.votes.values() if vote.sheet)
    assert (first.kind, first.lines[-1]) == ("election", Candidacy("Trưởng Ban", 1))
    assert second.lines == (Candidacy("Phó Chủ tịch UBND", 2),)
