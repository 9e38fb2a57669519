"""The types for handing over what a person holds when they leave.

A holding is a kind of thing that is assigned to a person, such as tasks, permits or devices. Each
feature package declares its own in `HOLDINGS`.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from datetime import date
from typing import Literal

from msgspec import Struct
from sqlalchemy import Column, Connection, Select

from hub.auth.posts import DELEGATION_POSTS, HEADS, INSIDE
from hub.auth.service import DAY
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.hooks import Hook
from office.kit.rights.rules import Actor, Policy, Roles, may

__all__ = ["HOLDINGS", "Departure", "Held", "Holding"]


class Departure(Struct, frozen=True, kw_only=True):
    """Somebody who loses their account, a role, a post or their mandate, or is suspended."""

    request: PageRequest  # of whoever records it
    day: date  # the first day without it; never a past one
    closing: bool
    suspended: bool = False  # they may come back, so nothing changes hands unless it is chosen
    work_only: bool = False  # their keys, permits and sign-ins are not touched
    before: Actor
    after: Actor
    colleagues: Mapping[str, Actor]  # all others who can work; those of the same unit come first
    leaving: frozenset[str] = frozenset()  # delegates who are colleagues only in another job
    names: Mapping[str, str]
    without_password: frozenset[str]  # the colleagues who cannot open a staff page

    @property
    def person(self) -> str:
        return self.after.person

    @property
    def at(self) -> int:
        return self.request.now + (self.day - self.request.today).days * DAY

    @property
    def keeps_nothing(self) -> bool:
        """Whether the person is left with no role and no post."""
        return not (self.after.roles or self.after.posts)

    @property
    def leaves_staff(self) -> bool:
        """Whether somebody who is no delegate loses their last post, but keeps their account."""
        staff_posts = INSIDE | DELEGATION_POSTS
        had_post = any(post.role in staff_posts for post in self.before.posts)
        has_post = any(post.role in staff_posts for post in self.after.posts)
        is_delegate = Role.DELEGATE in self.before.roles
        return had_post and not (has_post or self.closing or is_delegate)

    @property
    def left_units(self) -> set[int]:
        return {post.unit for post in self.before.posts} - {post.unit for post in self.after.posts}

    @property
    def staying(self) -> list[str]:
        """The colleagues who may take a delegate's work, if they are delegates themselves."""
        return [person for person in self.colleagues if person not in self.leaving]

    def keeps(self, roles: Roles) -> bool:
        """Return whether one of these roles or posts remains."""
        return bool(roles & (self.after.roles | {post.role for post in self.after.posts}))

    def able(self, policy: Policy, row: object = None) -> tuple[str, ...]:
        return tuple(
            person for person, colleague in self.colleagues.items() if may(colleague, policy, row)
        )

    def members(self, unit: int | None) -> tuple[str, ...]:
        return tuple(
            person
            for person, colleague in self.colleagues.items()
            if any(post.unit == unit for post in colleague.posts)
        )

    def head(self, among: Collection[str], unit: int | None = None) -> str:
        """Return the first of `among` who heads a unit, by default one of the leaver's, or ""."""
        for wanted in [unit] if unit else [post.unit for post in self.before.posts]:
            for person in among:
                posts = self.colleagues[person].posts
                if any(post.unit == wanted and post.role in HEADS for post in posts):
                    return person
        return ""


class Held(Struct, frozen=True, kw_only=True):
    id: str
    title: str  # in the user's language, and with nothing that the user may not read
    lost: bool  # its holder cannot keep it after the departure
    path: str = ""
    receivers: Sequence[str] = ()  # the colleagues who may take it
    # What becomes of it if it is lost and nobody chooses: it goes to `heir`, or else `otherwise`.
    heir: str = ""
    otherwise: Literal["end", "keep"] = "keep"


class Holding(Struct, frozen=True, kw_only=True):
    """One kind of thing that a person can hold. Its words are catalogue keys."""

    label: str
    find: Callable[[Connection, Departure], Iterable[Held]]
    columns: Sequence[Column[str]] = ()  # those that name the holder
    # Both get the id of a `Held`, and the first also who takes it.
    hand_over: Callable[[Change, Departure, str, str], None] | None = None
    end: Callable[[Change, Departure, str], None] | None = None
    ending: str = "holdings.end"
    unowned: str = ""  # where it goes if nobody takes it; without this it cannot stay undecided
    # Selects, for Today, those who hold an open thing that they cannot attend to on a day.
    unattended: Callable[[date], Select[str]] | None = None
    is_access: bool = False  # it opens something, so reopening an account must not bring it back
    on_devices: bool = False  # it also ends when a lost device is signed out


HOLDINGS: Hook[Sequence[Holding]] = Hook()
