"""An outgoing chair has rights only while presiding, and the elected leaders take their seats."""

import pytest
from msgspec.structs import replace

from hub.meeting.people import Role
from hub.meeting.sitting.membership import PersonChanged
from hub.meeting.sitting.outline import outline_of
from hub.meeting.sitting.rooms import (
    AppointPresiding,
    HandOverPresiding,
    PresidingHandedOver,
    TakePresiding,
)
from hub.meeting.state.election_state import Post
from hub.meeting.viewer_roles import viewer_for
from tests.hub.meeting.agenda.test_succession import elected
from tests.hub.meeting.sentences import CHAIR, CLERK, Sitting85

VICE = Post(id="ct", name="Phó Chủ tịch HĐND tỉnh", delegates_only=True)


@pytest.mark.parametrize(
    ("actor", "command"),
    [
        (CHAIR, HandOverPresiding(to="A9")),
        (CHAIR, HandOverPresiding(to="A2")),
        ("A2", TakePresiding(reason="Chủ tọa vắng")),
    ],
)
def test_an_outgoing_chair_who_is_no_delegate_keeps_no_role(actor, command) -> None:
    hall = elected("A9").without_mandate(CHAIR).with_roles(CHAIR, Role.PRESIDIUM)
    assert hall.meeting.roles_of(CHAIR) == {Role.PRESIDIUM, Role.PRESIDING}
    hall.ask(actor, command)
    assert hall.meeting.people[CHAIR].roles == ()
    assert Role.PRESIDIUM in hall.meeting.roles_of("A9")
    hall.refused(CHAIR, TakePresiding(reason="Quay lại"), "not_allowed")


def test_one_who_was_carried_over_into_a_stored_session_has_no_rights() -> None:
    hall = elected("A9").without_mandate("A2").with_roles("A2", Role.PRESIDIUM)
    outline = outline_of(hall.meeting)
    assert (outline.guest_chairs, outline.roles["A2"]) == (("A2",), frozenset())
    assert viewer_for("desk", hall.meeting.roles_of("A2"), hall.meeting, "A2") is None
    hall.refused("A2", TakePresiding(reason="Quay lại"), "not_allowed")


def test_a_vice_chair_stays_after_handing_over_to_the_new_chair() -> None:
    hall = elected("A9")
    vice = replace(hall.meeting.people[CHAIR], title="Phó Chủ tịch Thường trực HĐND tỉnh")
    hall.meeting = replace(hall.meeting, people=hall.meeting.people | {CHAIR: vice})
    hall.ask(CHAIR, HandOverPresiding(to="A9"))
    assert Role.PRESIDIUM in hall.meeting.roles_of(CHAIR)


def test_a_vice_chair_whom_the_session_has_elected_can_be_handed_the_chair() -> None:
    hall = elected("A9", VICE)
    seated = replace(hall.meeting.people["A9"], roles=(Role.DELEGATE, Role.PRESIDIUM))
    hall.when(CHAIR, HandOverPresiding(to="A9"))
    hall.then(PersonChanged(person=seated), PresidingHandedOver(to="A9"))


def test_the_office_chooses_from_the_presidium_until_the_session_opens() -> None:
    hall = Sitting85().refused(CLERK, AppointPresiding(to="A9"), "not_in_presidium")
    hall.when(CLERK, AppointPresiding(to="A2")).then(PresidingHandedOver(to="A2"))
