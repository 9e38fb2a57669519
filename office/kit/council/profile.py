"""The profile of the council that the running page or job serves.

Child processes import this module, so it must not import the database.
"""

from collections.abc import Callable
from contextvars import ContextVar, copy_context
from enum import StrEnum, auto

from msgspec import Struct

from hub.catalogue import council_level

PROFILE_PAGE = "/office/council"
MODULES_PAGE = "/office/modules"  # takes the forms that switch modules
MODULES_SECTION = f"{PROFILE_PAGE}#modules"
LOOK_PAGE = "/office/portal-look"
COUNCIL = "Hội đồng nhân dân"


class CouncilLevel(StrEnum):
    PROVINCE = auto()
    CITY = auto()
    COMMUNE = auto()
    WARD = auto()
    ZONE = auto()


LEVEL_WORDS = {
    CouncilLevel.PROVINCE: "tỉnh",
    CouncilLevel.CITY: "thành phố",
    CouncilLevel.COMMUNE: "xã",
    CouncilLevel.WARD: "phường",
    CouncilLevel.ZONE: "đặc khu",
}


class Profile(Struct, frozen=True, kw_only=True):
    """A council's level, name and place, and the modules that it has switched off.

    Without a `level`, the council has saved no profile, and `name` is only the portal's.
    """

    level: CouncilLevel | None = None
    name: str = ""  # Hội đồng nhân dân xã Tân Phú
    place: str = ""  # of a dateline, if it does not follow from the name; see `place_of`
    venue: str = ""  # where sessions are usually held
    small: bool = False  # the portal has the shorter menu
    modules_off: frozenset[str] = frozenset()
    modules_chosen: bool = False

    @property
    def is_commune(self) -> bool:
        return self.level in (CouncilLevel.COMMUNE, CouncilLevel.WARD, CouncilLevel.ZONE)

    @property
    def level_word(self) -> str:
        """The level as a word, such as `xã`. It is `tỉnh` if there is no profile."""
        return LEVEL_WORDS[self.level or CouncilLevel.PROVINCE]

    @property
    def territory(self) -> str:
        """The level and name, such as `xã Tân Phú`. It is empty if there is no profile."""
        return self.name.removeprefix(f"{COUNCIL} ") if self.level else ""

    @property
    def short_name(self) -> str:
        """The name alone, such as `Tân Phú`. It is empty if there is no profile."""
        return self.territory.removeprefix(f"{self.level_word} ")


NO_PROFILE = Profile()
_current = ContextVar("profile", default=NO_PROFILE)


def current_profile() -> Profile:
    """Return the profile without a query. Commands and threads must use `call_with_profile`."""
    return _current.get()


def module_on(name: str) -> bool:
    """Return whether a module of `office.slices.MODULES` is switched on."""
    return name not in _current.get().modules_off


def call_with_profile[*Arguments, Result](
    profile: Profile, function: Callable[[*Arguments], Result], *args: *Arguments
) -> Result:
    context = copy_context()
    context.run(_current.set, profile)
    context.run(council_level.set, profile.level or "")
    return context.run(function, *args)
