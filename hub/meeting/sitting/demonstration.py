"""The demonstration: simulated delegates fill the empty seats until the desk switches them off."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting


class SwitchSimulation(Command, frozen=True):
    """Switch the simulated delegates on or off; there are none but in a demonstration."""

    allowed: ClassVar = frozenset(
        {Role.PRESIDING, Role.SECRETARY, Role.CLERK, Role.TECHNICIAN, Role.ADMINISTRATOR}
    )
    on: bool

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if not meeting.demonstration:
            raise UserError("no_demonstration")
        if meeting.simulation == self.on:
            raise UserError("nothing_changed")
        return [SimulationSwitched(on=self.on)]


class SimulationSwitched(Event, frozen=True):
    """The simulated delegates were switched on or off."""

    on: bool

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return replace(meeting, simulation=self.on)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


COMMANDS = (SwitchSimulation,)
EVENTS = (SimulationSwitched,)
