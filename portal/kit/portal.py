"""What one portal process holds for all its visitors."""

from __future__ import annotations

from time import monotonic
from typing import TYPE_CHECKING

from hub.clock import machine_time
from portal.kit.cache import Cache
from portal.kit.intake import Intake
from portal.kit.limits import Limits
from portal.kit.sitting import Heard

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Engine

    from hub.settings import Settings


class Portal:
    """`now` is the time of day in microseconds; `seconds` ages the cache."""

    def __init__(
        self,
        office: Engine,
        settings: Settings,
        now: Callable[[], int] = machine_time,
        seconds: Callable[[], float] = monotonic,
    ) -> None:
        self.office, self.settings, self.now = office, settings, now
        self.cache = Cache(seconds)
        self.heard = Heard(seconds)
        self.limits = Limits()
        self.intake = Intake(office, settings)
