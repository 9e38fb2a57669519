"""What a briefing says. It is printed and passed around, so it holds nothing confidential."""

from collections.abc import Collection, Iterator
from datetime import date, timedelta
from functools import partial
from typing import NamedTuple

from sqlalchemy import Connection, exists, select

from db.engine import chunked
from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.petitions.columns import SHAPES
from office.casework.petitions.rules import HAS_ANSWER, WITH_BODY, Confirmation, Result, State
from office.casework.petitions.store import COUNTED, OWED_BY, overdue
from office.casework.petitions.tables import Petition, PetitionAnswer, answers, petitions
from office.decisions.record.resolutions.store import KEPT
from office.decisions.record.resolutions.tables import resolutions, texts
from office.home.my_work.briefing.places import Places, constituency
from office.kit.council.profile import module_on
from office.kit.database.records import fetch_all
from office.kit.search.sources import joined
from office.kit.tabular.cells import format_value
from office.oversight.ledger import verdicts
from office.oversight.ledger.thread import spoken_threads
from office.public.delegate_messages.rules import State as MessageState
from office.public.delegate_messages.tables import messages
from office.public.publishing.petitions.drafts import GIVEN
from office.text.privacy.detection import mask_answer
from office.text.privacy.reporters import mask_personal_data

RECENT = timedelta(days=365)  # for how long settled petitions and kept promises are listed
# A petition that was written from a message stays in the register when its sender gets protection.
UNPROTECTED = ~exists().where(
    messages.c.state.in_((MessageState.PROTECTED, MessageState.CLOSED)),
    messages.c.petition.in_([petitions.c.id, petitions.c.parent]),
)


class Item(NamedTuple):
    label: str
    text: str
    shape: str = ""  # a kind of the macro `state`
    status: str = ""
    answer: str = ""


class PetitionText(NamedTuple):
    id: int
    code: str
    place: str
    text: str
    status: str


class Counts(NamedTuple):
    places: str
    petitions: int
    promises: int


class BriefedPetition(Petition, frozen=True):
    owed_by: date | None
    late: bool | None


def constituency_counts(request: PageRequest) -> Counts:
    places = constituency(request.db, request)
    rows = _petitions(request.db, request.today, places.petition_ids(request.db))
    promises = list(_promises(request, places, {row.id for row in rows}))
    return Counts(places.title, sum(not _is_settled(row) for row in rows), len(promises))


def sections(request: PageRequest, places: Places) -> dict[str, list[Item]]:
    language = request.user.language
    t = partial(text, language)
    rows = _petitions(request.db, request.today, places.petition_ids(request.db))
    ids = [petition.id for petition in rows]
    last_answers = {
        answer.petition: answer
        for chunk in chunked(ids)
        for answer in fetch_all(
            request.db, PetitionAnswer, GIVEN.where(answers.c.petition.in_(chunk))
        )
    }
    unsettled, settled = [], []
    for petition in rows:
        if not _is_settled(petition):
            unsettled.append(_describe(language, petition, last_answers.get(petition.id)))
        elif (petition.answered_on or petition.received) >= request.today - RECENT:
            settled.append(_describe(language, petition, last_answers.get(petition.id)))
    result = {t("briefing.open"): unsettled}
    if settled:
        result[t("briefing.settled")] = settled
    if promises := list(_promises(request, places, set(ids))):
        result[t("briefing.promises")] = promises
    return result | _resolutions(request)


def describe_petitions(
    connection: Connection, today: date, ids: Collection[int], language: str
) -> list[PetitionText]:
    return [
        PetitionText(row.id, row.code, row.place, item.text, item.status)
        for row in _petitions(connection, today, ids)
        if row.state in (*WITH_BODY, *HAS_ANSWER) and (item := _describe(language, row, None))
    ]


def _petitions(connection: Connection, today: date, ids: Collection[int]) -> list[BriefedPetition]:
    """Load the counted petitions among these, except those of a protected sender."""
    query = select(petitions, OWED_BY.label("owed_by"), overdue(today).label("late"))
    query = query.where(COUNTED, UNPROTECTED).order_by(petitions.c.id)
    return [
        row
        for chunk in chunked(sorted(ids))
        for row in fetch_all(connection, BriefedPetition, query.where(petitions.c.id.in_(chunk)))
    ]


def _is_settled(petition: BriefedPetition) -> bool:
    """Return whether a petition is resolved or explained, and voters do not deny it."""
    if petition.state != State.EVALUATED or petition.confirmation == Confirmation.NOT_DONE:
        return False
    return petition.result in (Result.RESOLVED, Result.EXPLAINED)


def _describe(language: str, petition: BriefedPetition, answer: PetitionAnswer | None) -> Item:
    """Describe a petition with its status and answer. The text of an unsent one is withheld."""
    t = partial(text, language)
    shape = SHAPES[petition.state]
    status = t(f"petitions.state_{petition.state}")
    if petition.state not in (*WITH_BODY, *HAS_ANSWER):
        # Until it is sent, a petition may still turn out to be a denunciation.
        label = joined(petition.code, format_value(petition.received), petition.field)
        return Item(label, t("briefing.unsent"), shape, status)
    if petition.state in WITH_BODY:
        key = "my_work.overdue" if petition.late else "my_work.due"
        due = t(key, day=format_value(petition.owed_by)) if petition.owed_by else ""
        status = joined(status, due)
    elif petition.state == State.EVALUATED and petition.result:
        shape, promised = SHAPES[petition.result], format_value(petition.result_due)
        status = joined(
            t(f"petitions.result_{petition.result}"),
            t("briefing.promised", day=promised) if petition.result_due else "",
            petition.confirmation and t(f"petitions.confirmation_{petition.confirmation}"),
        )
    return Item(
        label=joined(petition.code, format_value(petition.received), petition.place, petition.body),
        text=mask_personal_data(petition.text),
        shape="late" if petition.late or petition.confirmation == Confirmation.NOT_DONE else shape,
        status=status,
        answer=_quote(language, answer) if answer and petition.state in HAS_ANSWER else "",
    )


def _quote(language: str, answer: PetitionAnswer) -> str:
    """Quote an answer with its source, with personal data masked."""
    source = ", ".join(filter(None, (answer.body, answer.notation, format_value(answer.day))))
    return text(language, "briefing.answer", source=source, answer=mask_answer(answer.text))


def _promises(
    request: PageRequest, places: Places, petition_ids: Collection[int]
) -> Iterator[Item]:
    """Yield the promises that are linked to one of the petitions, or that name a place."""
    if not module_on("supervision"):
        return
    language = request.user.language
    linked = {
        promise.id
        for thread in spoken_threads(request.db, unheard=False)
        if any(row.id in petition_ids for row in thread.petitions)
        for promise in thread.promises
    }
    for promise, _, judgement in verdicts.judged_promises(request.db, request.today):
        is_local = promise.id in linked or places.are_named_in(promise.text)
        is_recent = (judgement.kept_on or request.today) >= request.today - RECENT
        if is_local and is_recent and request.user.knows_of(promise.session):
            day = format_value(promise.due)
            due = text(language, "briefing.promised", day=day) if promise.due else ""
            yield Item(
                label=joined(promise.body, format_value(promise.day), due),
                text=promise.text,
                shape=verdicts.SHAPES[judgement.verdict],
                status=verdicts.describe(judgement, language),
            )


def _resolutions(request: PageRequest) -> dict[str, list[Item]]:
    """Return what the council adopted in public, at the last session that has such resolutions."""
    schedule = request.site.sessions.schedule()
    adopted = select(*texts.c["title", "notation"]).select_from(KEPT).order_by(resolutions.c.id)
    adopted = adopted.where(~resolutions.c.closed, texts.c.basis != "")
    unnumbered = text(request.user.language, "briefing.unnumbered")
    for number in schedule.latest_first:
        if number not in schedule.plenary:
            continue
        if rows := request.db.execute(adopted.where(resolutions.c.session == number)).all():
            name = schedule.names[number]
            heading = text(request.user.language, "briefing.resolutions", session=name)
            return {heading: [Item(row.notation or unnumbered, row.title) for row in rows]}
    return {}
