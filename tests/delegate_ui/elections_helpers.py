"""What `test_elections.py` shares with other tests."""

from typing import Any

from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Form, ItemKind
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.sitting.session import Plan
from hub.meeting.state.election_state import Nomination, Post
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from hub.meeting.votes.vote_results import DeclareResult
from tests.delegate_ui.conftest import OPENED, OTHERS, Hall, Tablet, present
from tests.delegate_ui.sitting import CHAIR, CLERK, CLERK_2, HA, PHONG, SON, YEN, council

PERSONNEL = "46"
MATTER = (
    "Công tác nhân sự: bầu bổ sung chức vụ của Hội đồng nhân dân tỉnh và Ủy ban nhân dân tỉnh "
    "Nghệ\u00a0An nhiệm kỳ 2021 - 2026"
)
HEAD = Post(
    id="tb",
    name="Trưởng Ban Văn hóa - Xã hội Hội đồng nhân dân tỉnh",
    proposer="Chủ tịch Hội đồng nhân dân tỉnh",
    delegates_only=True,
)
MEMBER = Post(
    id="uv",
    name="Ủy viên Ủy ban nhân dân tỉnh",
    seats=2,
    proposer="Chủ tịch Ủy ban nhân dân tỉnh",
    approved_by="Thủ tướng Chính phủ",
)
PLANNED = PlanElection(title=MATTER, posts=(HEAD, MEMBER), item=PERSONNEL)
LETTERS, NAME = "yen truong", "Trương Kim Ngọc Yến"


def plan() -> Plan:
    """Return the council with a matter of personnel on its programme."""
    prepared = council(demonstration=False)
    matter = next(one for one in prepared.items if one.id == PERSONNEL)
    changed = replace(matter, title=MATTER, kind=ItemKind.PERSONNEL)
    items = tuple(changed if one is matter else one for one in prepared.items)
    return replace(prepared, items=items)


def named(post: str, name: str, **more: Any) -> tuple[str, Any]:
    """Let the desk enter somebody whom the entitled proposer puts forward."""

    def told(meeting: Meeting) -> Nominate:
        return Nominate(election=next(iter(meeting.elections)), post=post, name=name, **more)

    return CLERK, told


LISTED = (
    OPENED,
    present(*OTHERS, HA),
    (CHAIR, StartItem(item=PERSONNEL)),
    (CLERK, PLANNED),
    named("tb", "Cao Đình Quốc Sơn", person=SON, by=HEAD.proposer),
    named(
        "uv",
        "Tôn Nữ Thị Phương Quỳnh Anh",
        posts="Giám đốc Sở Nông nghiệp và Môi trường",
        by=MEMBER.proposer,
    ),
    named("uv", "Phạm Hữu Hồng Phong", person=PHONG, how=Nomination.DELEGATE, by=YEN),
)


async def opened(hall: Hall) -> str:
    """Open a sitting in which a list is open; return the election's id."""
    await hall.open(*LISTED, plan=plan())
    return str((await hall.desk()).parts["elections"]["order"][0])


async def to_list(tablet: Tablet) -> None:
    """Go to the list of candidates."""
    await tablet.other("Bầu cử")
    await tablet.page.locator(".el").first.wait_for()


async def naming(tablet: Tablet, post: Post) -> None:
    """Begin to nominate for a post."""
    await tablet.key(f"Đề cử, tự ứng cử: {post.name}").click()
    await tablet.page.locator(".form.nominate").wait_for()


async def chosen(tablet: Tablet) -> None:
    """Choose a delegate by a few letters without marks."""
    await tablet.page.get_by_label("Tìm đại biểu").fill(LETTERS)
    await tablet.page.locator(".found").get_by_role("button", name=NAME).click()
    await tablet.page.locator(".chosen", has_text=NAME).wait_for()


async def closed_list(hall: Hall, election: str) -> None:
    """Let the council close the list by a show of hands."""
    vote = str(await hall.vote(form=Form.HANDS))
    entered = EnterHands(vote=vote, in_favour=82, against=1, abstain=0)
    entry = str((await hall.ask(entered, CLERK))["number"])
    await hall.ask(ConfirmCount(vote=vote, entry=entry), CLERK_2)
    await hall.ask(DeclareResult(vote=vote))
    await hall.ask(CloseCandidates(election=election, vote=vote), CLERK)
