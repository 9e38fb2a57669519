"""What `test_succession.py` shares with other tests."""

from hub.meeting.agenda.guidance import next_steps
from hub.meeting.base import HALL
from hub.meeting.kinds import StepKind
from hub.meeting.state.election_state import Post
from tests.hub.meeting.electing import Electing

POST = Post(id="ct", name="Chủ tịch Hội đồng nhân dân tỉnh", delegates_only=True)


def elected(person: str, post: Post = POST) -> Electing:
    hall = Electing().planned(post).named("ct", person, person=person).listed()
    return hall.round("ct").result(y=60)


def handovers(hall: Electing) -> list[object]:
    steps = next_steps(hall.meeting, HALL)
    return [step.command for step in steps if step.kind is StepKind.HAND_OVER]
