"""Masks a sender in the declared columns of their matter: on erasure, and to protect a denouncer.

Other matters are left alone. A name there may be a namesake's, and a new mask would tell their
readers who has sent something.

A declaration (see `kit.citizen_words`) names columns that may hold a citizen's words. Its `key`
column ties a row to a matter, `whose` says what that key refers to, and `fate` what an erasure does
to the columns.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping
from functools import partial
from itertools import pairwise
from typing import Any
from unicodedata import normalize

from msgspec.structs import replace
from sqlalchemy import Connection, Executable, Text, cast, or_, select, union

from hub.auth.keys import Key
from hub.settings import Settings
from office.casework.feedback.rules import format_code
from office.casework.feedback.tables import cases, reporters
from office.casework.letters.sealing import OVERWRITE
from office.casework.letters.tables import letters
from office.casework.petitions.quotes import rewrite_quotes
from office.casework.petitions.tables import petitions
from office.casework.tasks.tables import tasks
from office.kit.changes import Change, created_at
from office.kit.citizen_words import Declaration, Fate, Whose, declarations, erase_rows
from office.kit.jobs import enqueue
from office.kit.jobs.args import FilesArgs
from office.kit.lists.stored_exports import delete_exports
from office.kit.notices.tables import notice
from office.kit.redaction import ids_ever, redact_matching, redact_texts
from office.kit.text import gist
from office.papers.outgoing.tables import outgoing
from office.public.citizen_inbox.file_names import attached_to, mask_file_names
from office.public.citizen_inbox.matters import Matter
from office.public.citizen_inbox.quotations import Quotations
from office.public.citizen_inbox.tables import items
from office.public.citizen_inbox.unissued_papers import (
    NOT_IN_BOOK,
    erase_editions,
    mask_drafts,
    papers_of,
    subjects_about,
)
from office.public.consultations.tables import comments
from office.public.publishing.petitions.redaction import mask_published
from office.public.submissions import store
from office.public.submissions.retention import FINISH
from office.public.submissions.tables import submissions
from office.public.submissions.targets import REPORTER, SUBMISSION, name_of
from office.text.privacy.addresses import street_length
from office.text.privacy.detection import flagged_kinds, segments
from office.text.privacy.generality import personal_sentences
from office.text.privacy.mentions import given_names
from office.text.privacy.readers import Reader, without_person
from office.text.privacy.redaction import MASK, Writer

type _Scope = Mapping[Whose, Collection[Any]]

_QUOTED_FACTS = ("text", "title", "reason")
_SHORTEST_COPY = 6  # words; a shorter text may be somebody else's by chance


class Mask:
    """Masks some people and `details` in a text, and remembers the texts that it has read.

    The `conditions`, such as an illness, stay in a sentence that is about nobody.
    """

    def __init__(
        self,
        people: Collection[Writer],
        details: Collection[str] = (),
        conditions: Collection[str] = (),
    ) -> None:
        self._people = people
        self._details, self._conditions = _pattern_of(details), _pattern_of(conditions)
        self.results: dict[str, str] = {}
        self.quotations = Quotations()  # sentences that go as a whole

    @classmethod
    def of_sender(cls, sender: Reader) -> Mask:
        """Return a mask for a sender, and for the personal details in their own words.

        If they gave no name, any name in their words may be theirs.
        """
        people, details = [sender.own] if sender.own != Writer() else [], set()
        given, conditions = given_names(sender.own.name), set[str]()
        parts = segments(sender.words)
        for (found, kind), following in pairwise(parts):
            # A name counts if it has the sender's given name, or if they gave none.
            if kind == "name" and (not given or given & given_names(found)):
                people.append(Writer(name=found))
            elif kind == "address" and (street := street_length(following.text)):
                house = re.sub(r"^\D+(?=\d)", "", found) + following.text[:street]
                people.append(Writer(address=house))
                details.add(house)
            elif kind == "number":
                people.append(Writer(phone=found))
                details.add(found)
            elif kind == "health" and not re.search(r"\d", found):
                conditions.add(found)
            elif kind not in ("", "name"):
                details.add(found)
        return cls(list(dict.fromkeys(people)), details, conditions)

    @property
    def changed(self) -> dict[str, str]:
        """The texts that masking has changed, each with its masked form."""
        return {original: masked for original, masked in self.results.items() if masked != original}

    def __call__(self, original: str) -> str:
        if original not in self.results:
            masked = self.quotations.remove_from(original)
            for person in self._people:
                masked = without_person(person, masked)
            if self._details and self._details.search(composed := normalize("NFC", masked)):
                masked = self._details.sub(MASK, composed)
            if self._conditions and self._conditions.search(composed := normalize("NFC", masked)):
                masked = _masked_if_personal(self._conditions, composed)
            self.results[original] = masked
        return self.results[original]


def _pattern_of(phrases: Collection[str]) -> re.Pattern[str] | None:
    choice = "|".join(map(re.escape, sorted(phrases, key=len, reverse=True)))
    return re.compile(rf"(?i)(?<!\w)(?:{choice})(?!\w)") if phrases else None


def _masked_if_personal(pattern: re.Pattern[str], text: str) -> str:
    """Mask what a pattern finds in the sentences that may be about one person."""
    for start, end in reversed(list(personal_sentences(text))):
        text = text[:start] + pattern.sub(MASK, text[start:end]) + text[end:]
    return text


def mask_matter(
    tx: Change, settings: Settings, matter: Matter, mask: Mask, letter_ids: Collection[int] = ()
) -> list[str]:
    """Pass a matter's texts through a mask, with their history, notices and published copies.

    Exports and papers without a number cannot be masked, so they are deleted. Return the catalogue
    keys that say what became of files.
    """
    connection, seal = tx.connection, store.key_of(settings)
    scope = _scope_of(connection, matter, letter_ids)
    rewrite_quotes(connection, matter.petitions, mask)  # while their old wording is still known
    mask_drafts(connection, subjects_about(connection, matter.petitions, scope[Whose.TASK]), mask)
    rows = _rows_of(connection, scope)
    outcome = {"citizen_inbox.masked_file_names": mask_file_names(tx, rows, mask)}
    declared = declarations(Fate.MASKED, Fate.PLACE)
    for declaration in declared:
        if declaration.whose not in scope:
            continue
        rewrite = partial(
            _masked_place if declaration.fate is Fate.PLACE else _masked_value, seal, mask
        )
        redact_matching(tx, declaration.key, scope[declaration.whose], declaration.names, rewrite)
    codes = _codes_of(connection, scope)
    for code in codes[Whose.PETITION]:
        mask_published(tx, code, mask, mask.changed)
    all_codes = [code for of_kind in codes.values() for code in of_kind]
    for declaration in declared:
        if declaration.whose is Whose.CODE:
            _mask_notices(tx, declaration, all_codes, mask)
    _mask_notices_of_papers(tx, scope[Whose.PAPER], mask)
    if changed := mask.changed:
        for declaration in declared:
            if declaration.whose is Whose.ANYBODY:
                _mask_copies(tx, declaration, changed)
        erase_rows(connection, Whose.PETITION, matter.petitions)  # what was computed from them
        enqueue(connection, OVERWRITE)
    copies = [original for original, _ in _long_enough(mask.changed)]
    since = _begun_at(connection, matter)
    editions = erase_editions(tx, settings, scope[Whose.EDITION], mask, copies, since)
    exports, digests = delete_exports(connection, rows, mask)
    if exports or digests:
        enqueue(connection, FINISH, FilesArgs(tuple(sorted(digests))))
    outcome |= {
        "citizen_inbox.erased_editions": editions,
        "citizen_inbox.erased_exports": bool(exports),
        "citizen_inbox.kept_files": bool(scope[Whose.FILE]),
    }
    return [key for key, applies in outcome.items() if applies]


def texts_of(
    connection: Connection, settings: Settings, matter: Matter, letter_ids: Collection[int]
) -> set[str]:
    """Return what others have written about a matter, as it reads now."""
    scope, seal = _scope_of(connection, matter, letter_ids), store.key_of(settings)
    reader = Mask(())
    for declaration in declarations(Fate.MASKED):
        columns = (declaration.key.table.c[name] for name in declaration.names)
        ids = scope.get(declaration.whose)
        for row in (
            connection.execute(select(*columns).where(declaration.key.in_(ids))) if ids else ()
        ):
            for value in filter(None, row):
                _masked_value(seal, reader, value)
    return set(reader.results)


def _scope_of(connection: Connection, matter: Matter, letter_ids: Collection[int]) -> _Scope:
    subjects = {f"petition:{id}" for id in matter.petitions} | {f"case:{id}" for id in matter.cases}
    subjects |= {name_of(SUBMISSION, id) for id in matter.submissions}
    subjects |= {name_of(REPORTER, id) for id in matter.reporters}
    linked: dict[Whose, Executable] = {
        Whose.TASK: select(tasks.c.id).where(tasks.c.subject.in_(subjects)),
        Whose.ANSWER: select(comments.c.answer).where(
            comments.c.submission.in_(matter.submissions)
        ),
        Whose.WRITER: union(
            select(letters.c.writer).where(letters.c.id.in_(letter_ids)),
            select(items.c.writer).where(items.c.id.in_(matter.submissions)),
            select(submissions.c.sender).where(submissions.c.id.in_(matter.submissions)),
            select(reporters.c.sender).where(reporters.c.id.in_(matter.reporters)),
        ),
    }
    rejoined = ids_ever(connection, petitions.c.parent, matter.petitions)
    scope: dict[Whose, Collection[Any]] = {
        Whose.SUBMISSION: matter.submissions,
        Whose.PETITION: {*matter.petitions, *rejoined},
        Whose.CASE: matter.cases,
        Whose.LETTER: letter_ids,
        Whose.SUBJECT: subjects,
        **{whose: set(filter(None, connection.scalars(query))) for whose, query in linked.items()},
    }
    about = subjects_about(connection, matter.petitions, scope[Whose.TASK])
    scope[Whose.PAPER] = papers_of(connection, about, letter_ids)
    unnumbered = select(outgoing.c.id).where(outgoing.c.id.in_(scope[Whose.PAPER]), NOT_IN_BOOK)
    scope[Whose.EDITION] = connection.scalars(unnumbered).all()
    scope[Whose.FILE] = attached_to(connection, _rows_of(connection, scope))
    return scope


def _rows_of(connection: Connection, scope: _Scope) -> dict[str, set[int]]:
    """Return the ids of a matter's rows, deleted ones too, by the name of their table."""
    rows = defaultdict[str, set[int]](set)
    for declared in declarations(Fate.MASKED):
        if values := scope.get(declared.whose):
            rows[declared.key.table.name].update(ids_ever(connection, declared.key, values))
    return dict(rows)


def _begun_at(connection: Connection, matter: Matter) -> int:
    times = [created_at(connection, petitions, id) for id in matter.petitions]
    times += (created_at(connection, cases, id) for id in matter.cases)
    sent = select(submissions.c.at).where(submissions.c.id.in_(matter.submissions))
    return min([*times, *connection.scalars(sent)], default=0)


def _codes_of(connection: Connection, scope: _Scope) -> dict[Whose, list[str]]:
    """Return the codes of a matter's petitions, tasks and cases, as notices quote them."""
    tables = {Whose.PETITION: petitions, Whose.TASK: tasks, Whose.CASE: cases}
    codes = {
        whose: list(connection.scalars(select(table.c.code).where(table.c.id.in_(scope[whose]))))
        for whose, table in tables.items()
    }
    return codes | {Whose.CASE: [*map(format_code, codes[Whose.CASE])]}


def _masked_value(seal: Key, mask: Mask, value: Any) -> Any:
    """Mask a text, a list of texts, or the text of a sealed `Content`."""
    if isinstance(value, str | list):
        return _in_each_text(mask, value)
    if not seal.can_unseal(value):
        return value
    content = store.unseal(seal, value)
    masked = replace(content, text=mask(content.text))
    return value if masked == content else store.seal_content(seal, masked)


def _masked_place(_seal: Key, mask: Mask, place: str) -> str:
    """Mask a place, unless it is a bare place name, which often reads like a person's."""
    if place in mask.quotations.sentences:
        return MASK
    return mask(place) if flagged_kinds([f"xã {place}"]) else place


def _mask_notices(tx: Change, declared: Declaration, codes: Collection[str], mask: Mask) -> None:
    """Mask the texts that notices or queued mails quote beside one of these codes."""
    # The gist of a long text may end in the middle of a name.
    gists = {gist(original): gist(masked_text) for original, masked_text in mask.changed.items()}

    def masked(facts: Any) -> Any:
        quoted = {name: str(facts[name]) for name in _QUOTED_FACTS if name in facts}
        return facts | {name: gists.get(text) or mask(text) for name, text in quoted.items()}

    table = declared.key.table
    if about := [cast(declared.key, Text).contains(f'"{code}"') for code in codes]:
        for id in tx.connection.scalars(select(table.c.id).where(or_(*about))).all():
            redact_texts(tx, table, id, declared.names, masked)


def _mask_notices_of_papers(tx: Change, papers: Collection[int], mask: Mask) -> None:
    """Mask the titles and reasons in the notices about these papers, which quote no code."""
    pages = select(outgoing.c.link).where(outgoing.c.id.in_(papers))
    links = [f"/office/{page}/{id}" for id in papers for page in ("signing", "outgoing")]
    links += filter(None, tx.connection.scalars(pages))
    redact_matching(tx, notice.c.link, links, ["facts"], partial(_in_each_text, mask))


def _long_enough(changed: Mapping[str, str]) -> list[tuple[str, str]]:
    """Return the masked texts of which a copy is no chance, with their masks, the longest first."""
    pairs = [pair for pair in changed.items() if len(pair[0].split()) >= _SHORTEST_COPY]
    return sorted(pairs, key=lambda pair: -len(pair[0]))


def _mask_copies(tx: Change, declared: Declaration, changed: Mapping[str, str]) -> None:
    """Replace the exact copies of the texts that were masked."""
    pairs = _long_enough(changed)

    def replaced(text: str) -> str:
        for original, left in pairs:
            text = text.replace(original, left)
        return text

    rewrite = partial(_in_each_text, replaced)
    for id in list(_rows_changed_by(tx.connection, declared, rewrite)) if pairs else ():
        redact_texts(tx, declared.key.table, id, declared.names, rewrite)


def _rows_changed_by(
    connection: Connection, declared: Declaration, rewrite: Callable[[Any], Any]
) -> Iterator[int]:
    columns = (declared.key.table.c[name] for name in declared.names)
    for id, *values in connection.execute(select(declared.key, *columns)):
        if rewrite(values) != values:
            yield id


def _in_each_text(rewrite: Callable[[str], str], value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _in_each_text(rewrite, inner) for name, inner in value.items()}
    if isinstance(value, list):
        return [_in_each_text(rewrite, inner) for inner in value]
    return rewrite(value) if isinstance(value, str) else value
