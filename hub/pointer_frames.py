"""Frames for following a presented document. None of them is stored."""

from typing import Annotated

from msgspec import Meta

from hub.frames import FromHub, FromScreen

OnPage = Annotated[int, Meta(ge=0, le=4096)]


class Follow(FromScreen, frozen=True, tag="follow"):
    """Ask for the presenter's pointer, or for no more of it; it holds until the socket closes.

    A delegate's tablet that asks for it counts as following.
    """

    on: bool = True


class Point(FromScreen, frozen=True, tag="point"):
    """Point at the presented page, in 1/4096 of its width and height; without `x`, stop pointing.

    Taken from those who may turn the pages, while no vote is open. The hub passes on the latest
    place at most 12 times a second.
    """

    presentation: str
    page: int
    x: OnPage | None = None
    y: OnPage | None = None


class Pointer(FromHub, frozen=True, tag="pointer"):
    """Where the presenter points, for screens that sent `follow`; without `x`, nowhere.

    It may be lost. A pointer that rests is repeated, so hide it after five seconds of silence.
    """

    presentation: str
    page: int
    x: int | None = None
    y: int | None = None


class Followers(FromHub, frozen=True, tag="followers"):
    """How many of the delegates present follow; told to desks and presenters who sent `follow`."""

    count: int


FRAMES_FROM_SCREEN = (Follow, Point)
FRAMES_FROM_HUB = (Pointer, Followers)
