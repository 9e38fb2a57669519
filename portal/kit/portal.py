"""The state that all requests to one portal process share."""

from collections.abc import Callable
from time import monotonic

from sqlalchemy import Engine

from hub.clock import machine_time
from hub.settings import Settings
from portal.kit.bulletins import BulletinStore
from portal.kit.cache import Cache
from portal.kit.intake import Intake
from portal.kit.limits import RateLimits
from portal.kit.modules import ProfileCache
from portal.kit.waiting import Hold


class Portal:
    """The database, settings, caches and limits of one portal process.

    `now` is the wall clock in microseconds; `seconds` is a monotonic clock for expiry.
    """

    def __init__(
        self,
        office: Engine,
        settings: Settings,
        now: Callable[[], int] = machine_time,
        seconds: Callable[[], float] = monotonic,
    ) -> None:
        self.office = office
        self.settings = settings
        self.now = now
        self.cache = Cache(seconds)
        self.heard = BulletinStore(seconds)
        self.limits = RateLimits()
        self.intake = Intake(office, settings)
        self.profile = ProfileCache(office, seconds)
        self.hold = Hold(office)
