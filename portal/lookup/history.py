"""What has happened to a petition, day by day."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from office.public.publishing.outcomes.proofs import Proof
    from office.public.publishing.petitions.public import PetitionProgress
    from office.public.publishing.promises.public import PublishedPromise
    from portal.kit.requests import PortalRequest


class Event(NamedTuple):
    day: date | None  # an imported answer may have none
    what: str
    quoted: str = ""
    path: str = ""
    proofs: tuple[Proof, ...] = ()


def events_of(
    request: PortalRequest, course: PetitionProgress, promised: Sequence[PublishedPromise]
) -> list[Event]:
    results = [*_raised(request, course), *_answered(request, course)]
    for promise in promised:
        text = request.t("lookup.promised", body=promise.body)
        results.append(Event(promise.day, text, promise.text, promise.path))
    for place in (entry for entry in course.places if entry.word):
        text = request.t(f"petitions.confirmation_{place.word}")
        results.append(Event(place.day, _with_aside(text, place.name), place.remark))
    return sorted(results, key=lambda event: event.day or date.max)


def _raised(request: PortalRequest, course: PetitionProgress) -> Iterator[Event]:
    for origin in course.petition.origins:
        key = "lookup.raised" if origin.code == course.petition.key else "lookup.raised_too"
        yield Event(origin.received, _with_aside(request.t(key, code=origin.code), origin.place))
    if course.sent_on:
        yield Event(course.sent_on, request.t("lookup.sent", body=course.body))


def _answered(request: PortalRequest, course: PetitionProgress) -> Iterator[Event]:
    """Yield a petition's answers. One that came after the last publication has no text."""
    published = dict(enumerate(course.petition.answers))
    for at, (day, returned) in enumerate(course.answers):
        key = "lookup.answer_returned" if returned else "lookup.answer"
        if (statement := published.get(at)) and statement.day == day:
            what = _with_aside(request.t(key, body=statement.body), statement.notation)
            yield Event(day, what, statement.text, proofs=statement.proofs)
        else:
            yield Event(
                day, _with_aside(request.t(key, body=course.body), request.t("lookup.words_later"))
            )


def _with_aside(what: str, aside: str) -> str:
    return f"{what} ({aside})" if aside else what
