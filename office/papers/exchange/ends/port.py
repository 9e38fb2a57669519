"""The interface of every end, and the errors that it may raise."""

from collections.abc import Collection
from typing import IO, Literal, Protocol

from msgspec import Struct

from hub.errors import UserError

Kind = Literal["edoc", "status"]
Progress = Literal["processing", "done", "fail"]
SILENT_SECONDS = 30.0  # the longest wait for the other side
LISTED = 200  # packages in one answer; the others follow once these are settled


class Away(UserError):
    """The end cannot be used now. Keep the package and its place in the queue."""


class Rejected(UserError):
    """The end will never take or give this one package. Go on with the next."""


class Refused(Away):
    """The axis answered, but would not take, give or settle this one package.

    Its codes do not say whether that is final. Go on with the others, and try this one again later.
    The cause may also be a wrong secret; then `waiting` fails too, with a plain Away.
    """


class Unanswered(Away):
    """The request left, and nothing says whether the end has carried it out."""


class Agency(Struct, frozen=True, kw_only=True):
    code: str
    name: str = ""
    pcode: str = ""  # of its superior
    mail: str = ""
    mobile: str = ""
    fax: str = ""
    former_code: str = ""
    portal: str = ""  # the address of its public website, where a province's server knows it


class End(Protocol):
    """A way to exchange packages with other bodies.

    Each call may raise Away or Rejected, which `text(language, reason, **values)` puts into words.
    A package may come twice, under one id or two, and out of order.
    """

    def send(self, package: IO[bytes], kind: Kind) -> str:
        """Hand over a seekable package for the recipients it names; return the end's id of it."""

    def waiting(self, also: Collection[str] = ()) -> list[str]:
        """Return the ids of the packages for us that are not settled.

        A list that several bodies share is narrowed to our identifier and the former ones in
        `also`. Real axes give the whole list, documents before statuses, so it may exceed LISTED.
        """

    def probe(self) -> int:
        """Return how many packages wait, and leave nothing behind."""

    def fetch(self, package: str, target: IO[bytes]) -> None:
        """Write a package's raw bytes. If it is Rejected as too large, settle it as failed."""

    def settle(self, package: str, progress: Progress = "done") -> None:
        """Take a package off the list, once its bytes are committed."""

    def agencies(self) -> list[Agency]:
        """Return the bodies that the end knows."""
