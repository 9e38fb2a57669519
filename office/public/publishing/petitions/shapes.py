"""All that is public of a petition. It names places and offices, never a voter."""

from datetime import date

from msgspec import Struct

from office.casework.petitions import rules
from office.public.publishing.outcomes.work import PublishedStatement, PublishedTask

PETITIONS = "petitions"


def path_of(code: str) -> str:
    return f"/{PETITIONS}/{code}"


class Origin(Struct, frozen=True):
    """One of the petitions that were merged into the published one.

    `remark` is what its voters said of the result.
    """

    code: str
    place: str
    received: date
    remark: str = ""


class PublishedPetition(Struct, frozen=True, kw_only=True):
    """A petition as its edition stores it: the words that the office has published."""

    key: str  # its code, "KN-0012"
    text: str
    place: str
    field: str
    received: date
    origins: tuple[Origin, ...] = ()  # itself among them
    answers: tuple[PublishedStatement, ...] = ()
    tasks: tuple[PublishedTask, ...] = ()

    @property
    def path(self) -> str:
        return path_of(self.key)

    @property
    def title(self) -> str:
        return self.text if len(self.text) <= 160 else self.text[:160].rsplit(" ", 1)[0] + "…"


class Place(Struct, frozen=True):
    """A place that raised a petition, with what its voters say of the result.

    `word` is asked, done or not_done; empty while nobody has asked them.
    """

    name: str
    received: date
    word: str
    day: date | None
    remark: str


class PetitionProgress(Struct, frozen=True, kw_only=True):
    petition: PublishedPetition
    state: str
    result: str  # empty until the committee has judged the last answer
    confirmation: str = ""  # the voters' word on the whole petition, as `Place.word`
    body: str
    helping: str
    committee: str
    sent_on: date | None
    due: date | None  # of the answer; none if it comes from an archive, where nobody is chased
    result_due: date | None
    answered_on: date | None
    answers: tuple[tuple[date | None, bool], ...]  # the day of each, and whether it was returned
    places: tuple[Place, ...]
    tasks: tuple[PublishedTask, ...]
    questions: tuple[tuple[int, str], ...]  # public only as far as their sessions are

    @property
    def answered(self) -> bool:
        return self.state in rules.HAS_ANSWER

    def saying(self, word: str) -> int:
        """Count the places whose voters have given this `word`."""
        return sum(place.word == word for place in self.places)

    def answer_late(self, today: date) -> int:
        """Return by how many days the answer is overdue."""
        return rules.days_late(self.state, self.due, today)

    def result_late(self, today: date) -> int:
        """Return by how many days the promised result is overdue."""
        ended = self.result in (rules.Result.RESOLVED, rules.Result.EXPLAINED)
        return max(0, (today - self.result_due).days) if self.result_due and not ended else 0
