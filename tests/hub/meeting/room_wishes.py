"""What a remote room's operator would ask for its people, who are too few to meet by chance."""

from typing import TYPE_CHECKING, Any

from hub.meeting.state.meeting import Meeting

if TYPE_CHECKING:
    from tests.hub.meeting.anybody import Crowd


def raised(crowd: Crowd, meeting: Meeting, _chosen: dict[str, Any]) -> dict[str, Any]:
    there = [one.id for one in meeting.people.values() if one.room == "remote1"]
    return {"person": crowd.chance.choice(there)} if there else {}


def lowered(_crowd: Crowd, meeting: Meeting, _chosen: dict[str, Any]) -> dict[str, Any]:
    for request in reversed(meeting.requests.values()):
        known = meeting.people.get(request.person)
        if known and known.room == "remote1":
            return {"person": request.person, "request": request.id}
    return {}
