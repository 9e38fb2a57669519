"""Names the public pages that depend on a source, and adds to-dos once the source has changed.

The private generators yield a page's kind, key and name.
"""

from collections.abc import Collection, Iterator
from datetime import date
from functools import partial

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.petitions.tables import petitions
from office.decisions.record.life.renumbering import former_names, renumbered
from office.decisions.record.resolutions.articles import resolution_of
from office.decisions.record.resolutions.effect import Effects
from office.kit.hooks import Dependent
from office.kit.roles import RECORD_KEEPERS
from office.kit.subjects import Subject
from office.kit.text import gist
from office.kit.today import Todo
from office.oversight.ledger.tables import promises
from office.public.publishing.conclusions.public import CONCLUSIONS, conclusions, issued_numbers
from office.public.publishing.editions import HEADS, State, every, kind_on
from office.public.publishing.outcomes.public_texts import apply_edits, read_edits
from office.public.publishing.panel import ONE
from office.public.publishing.petitions.shapes import PETITIONS
from office.public.publishing.promises.shapes import PROMISES, PublishedPromise, promise_key
from office.public.publishing.resolutions.drafts import key_of, public_key
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from office.public.publishing.tables import acts, editions

END_OF_TIME = 2**62  # a version that waits for its hour settles a to-do too


def public_pages(request: PageRequest, subjects: Collection[str]) -> Iterator[Dependent]:
    """Yield the public pages that show some subjects, to warn before those are changed."""
    published = HEADS.filter_by(state=State.PUBLISHED).order_by(editions.c.version.desc())
    names = filter(None, [_edition_of(request.db, Subject.parse(subject)) for subject in subjects])
    heads = [
        request.db.execute(published.filter_by(kind=kind, key=key)).first() for kind, key in names
    ]
    for head in filter(None, heads):
        words = "outcomes.depends" if head.kind == PETITIONS else "outcomes.depends_by_number"
        path = ONE.format(kind=head.kind, key=head.key)
        yield Dependent(gist(head.title), path, text(request.user.language, words))


def _edition_of(connection: Connection, subject: Subject) -> tuple[str, str] | None:
    key = subject.key
    if subject.kind == "supervision" and key.endswith(":conclusion"):
        return CONCLUSIONS, key.partition(":")[0]
    if subject.kind == "petition":
        code = connection.scalar(select(petitions.c.code).filter_by(id=subject.id))
        return (PETITIONS, code) if code else None
    if subject.kind == "resolution":
        row = resolution_of(connection, key)
        key = str(row.id) if row else key
        issued = Effects(connection, [key]).known.get(key)
        return (RESOLUTIONS, public_key(connection, issued)) if issued else None
    return None


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each public thing whose source was renumbered, reissued or corrected."""
    if not request.user.may(RECORD_KEEPERS):
        return
    found = [*_renumbered(request.db), *_reissued(request.db), *_corrected(request.db)]
    t = partial(text, request.user.language)
    for kind, key, name in dict.fromkeys(found):
        path = ONE.format(kind=kind, key=key)
        yield Todo(title=t(f"outcomes.again_{kind}", name=name), path=path, act=t("registers.open"))


def _renumbered(connection: Connection) -> Iterator[tuple[str, str, str]]:
    """Yield the resolutions that left the portal when their number was corrected.

    One that has been published again under its new number is left out.
    """
    if not (former := former_names(connection)):
        return
    last = _last_decisions(connection, RESOLUTIONS)
    for (notation, year), resolution in renumbered(Effects(connection), former).items():
        key = key_of(resolution.notation, resolution.day)
        # A correction that was undone leaves the resolution's own key erased.
        state = last.get(key) or last.get(key_of(notation, date(year, 1, 1)))
        stored = select(editions.c.id).filter_by(kind=RESOLUTIONS, key=key)
        if state == State.PUBLISHED and not connection.scalar(
            stored.filter_by(state=State.PUBLISHED)
        ):
            yield RESOLUTIONS, key, resolution.notation


def _reissued(connection: Connection) -> Iterator[tuple[str, str, str]]:
    """Yield the conclusions that were public under an annulled number."""
    if not (kind_on(CONCLUSIONS) and (last := _last_decisions(connection, CONCLUSIONS))):
        return
    public = {conclusion.key for conclusion in conclusions(connection, END_OF_TIME)}
    for key, notation in issued_numbers(connection).items():
        if last.get(key) == State.PUBLISHED and key not in public:
            yield CONCLUSIONS, key, notation


def _last_decisions(connection: Connection, kind: str) -> dict[str, str]:
    """Return by key whether a person last published or withdrew it."""
    query = select(*acts.c["key", "state"]).where(acts.c.kind == kind, acts.c.state != State.ERASED)
    return {row.key: row.state for row in connection.execute(query.order_by(acts.c.id))}


def _corrected(connection: Connection) -> Iterator[tuple[str, str, str]]:
    """Yield the public promises whose words, body or deadline were corrected since."""
    public = {
        edition.key: edition.content
        for edition in every(connection, PROMISES, END_OF_TIME, PublishedPromise)
    }
    if not public:
        return
    edits = read_edits(connection)
    for row in connection.execute(select(promises)).all():
        promise = public.get(promise_key(row.id))
        if promise is None:
            continue
        current = replace(promise, body=row.body, text=row.text, due=row.due)
        if promise != current and promise != apply_edits(current, edits[promise.path]):
            yield PROMISES, promise.key, gist(row.text)
