"""Looks among a session's files for the same text, or an earlier draft of it."""

from pathlib import PurePath

from msgspec import Struct, convert, structs
from sqlalchemy import Connection, select

from office.kit.tabular.words import normalize_text
from office.sessions.documents.intake.guessing.heading import Heading, read_heading
from office.sessions.documents.intake.guessing.items import terms_of
from office.sessions.documents.intake.guessing.likeness import (
    Likeness,
    compare,
    overlap_ratio,
    phrases,
    titles_agree,
)
from office.sessions.documents.intake.guessing.lines import lines_of
from office.sessions.documents.intake.queue import (
    IntakeDetails,
    active_versions,
    in_stage,
    list_files,
)
from office.sessions.documents.intake.tables import Stage, intake_files
from office.sessions.documents.tables import pages, renditions, versions

CANDIDATES, FIRST_PAGE_SHARE, COMPARED_PAGES = 4, 0.35, 200


class Twin(Struct, frozen=True):
    """Another rendition with nearly the same text.

    `share` is the percentage of phrases in common. `follows` says that the new file is most likely
    its next version.
    """

    rendition: int
    likeness: Likeness
    share: int
    follows: bool


def heading_of(connection: Connection, rendition: int, name: str) -> Heading:
    first = select(pages.c.paragraphs).filter_by(rendition=rendition, number=1)
    return read_heading(lines_of(connection.scalar(first) or ()), name)


def find_twin(connection: Connection, file: IntakeDetails, heading: Heading) -> Twin | None:
    """Return the most similar of the filed and waiting files.

    It reads much, so run it in a worker.
    """
    text, suffix, twins = _text(connection, file.rendition_id), _suffix(file.name), []
    for rendition, name in _candidates(connection, file):
        other = _text(connection, rendition)
        likeness, share = compare(text, other, same_format=suffix == _suffix(name))
        other_heading = heading_of(connection, rendition, name)
        if likeness is Likeness.SAME:
            # The PDF is what was signed and paged, so it takes the place of its source.
            twins.append(Twin(rendition, likeness, share, suffix == ".pdf" != _suffix(name)))
        elif likeness and _may_revise(heading, other_heading):
            follows = terms_of(heading.title.value) == terms_of(other_heading.title.value)
            twins.append(Twin(rendition, likeness, share, follows))
    return max(twins, key=lambda twin: (twin.likeness is Likeness.SAME, twin.share), default=None)


def current_twin(connection: Connection, file: IntakeDetails) -> Twin | None:
    """Return a file's twin as things stand now, since the clerk decides on files in any order.

    A twin that was set aside is replaced by its own twin. A later file that was filed first counts
    as a twin too.
    """
    condition = in_stage(file.session, Stage.REVIEW, Stage.FILED, Stage.ASIDE)
    arrived = list_files(connection, condition)
    others = {other.rendition: other for other in arrived if other.id != file.id}
    result = twin = convert(file.twin, Twin | None)
    while result and twin:
        other = others.pop(twin.rendition, None)
        if (other and other.stage == Stage.REVIEW) or document_of(connection, file.session, twin):
            return structs.replace(result, rendition=twin.rendition)
        twin = convert(other and other.twin, Twin | None)
        if twin and twin.likeness is not Likeness.SAME:
            result = twin
    for other in others.values():
        if other.stage == Stage.FILED and other.twin and other.twin["rendition"] == file.rendition:
            return convert(other.twin | {"rendition": other.rendition, "follows": False}, Twin)
    return None


def document_of(connection: Connection, session: int, twin: Twin | None) -> int | None:
    """Return the document that has the twin as a version that is not withdrawn."""
    if twin is None:
        return None
    query = active_versions(session).where(versions.c.rendition == twin.rendition)
    return next((version.document for version in connection.execute(query).all()), None)


def _candidates(connection: Connection, file: IntakeDetails) -> list[tuple[int, str]]:
    """Return rendition and name of the few files whose first pages are most like this one's."""
    filed = select(active_versions(file.session).subquery().c.rendition)
    waiting = select(intake_files.c.rendition).filter_by(session=file.session, stage=Stage.REVIEW)
    firsts = select(pages.c.rendition, renditions.c.name, pages.c.text).join_from(pages, renditions)
    others = pages.c.rendition.in_(filed) | pages.c.rendition.in_(waiting)
    first_page = connection.scalar(
        select(pages.c.text).filter_by(rendition=file.rendition, number=1)
    )
    own_phrases, rows = (
        phrases(first_page or ""),
        connection.execute(firsts.where(others, pages.c.number == 1)),
    )
    ranked = sorted(
        ((overlap_ratio(own_phrases, phrases(text or "")), id, name) for id, name, text in rows)
    )
    return [(id, name) for share, id, name in ranked[-CANDIDATES:] if share >= FIRST_PAGE_SHARE]


def _may_revise(first: Heading, other: Heading) -> bool:
    """Return whether two headings may belong to versions of one document.

    Two committees' reports on the same template do not.
    """
    pairs = (first.number.value, other.number.value), (first.body.value, other.body.value)
    differ = any(
        ours and theirs and normalize_text(ours) != normalize_text(theirs) for ours, theirs in pairs
    )
    alike = first.kind.value is other.kind.value and titles_agree(
        first.title.value, other.title.value
    )
    return alike and not differ


def _text(connection: Connection, rendition: int) -> str:
    query = select(pages.c.text).filter_by(rendition=rendition).order_by(pages.c.number)
    return "\n".join(filter(None, connection.scalars(query.limit(COMPARED_PAGES))))


def _suffix(name: str) -> str:
    return PurePath(name).suffix.lower()
