"""Makes the parts of a brief that quote an item's documents."""

from collections.abc import Iterator, Sequence
from functools import partial
from operator import itemgetter

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.decisions.library.draft_check.versions import warnings_on
from office.home.item_briefs.extracts import PARTS, BriefVersion, load_extract
from office.home.item_briefs.matters import Concern, concerns_of
from office.home.item_briefs.quotations import Extract, Quotation
from office.home.item_briefs.sections import MOST
from office.home.item_briefs.shapes import Entry, Fragment, Part, PartName
from office.home.item_briefs.tables import answers
from office.kit.fingerprints import fingerprint_of
from office.oversight.draft_board.revisions import text_read_for
from office.sessions.documents.access import reader_of, select_versions, withdrawn_from
from office.sessions.documents.compare.rules import Fate
from office.sessions.documents.rules import MAIN_TEXTS, Kind, State
from office.sessions.documents.tables import openings, versions

SHOWN = 3
_APPRAISED = (*MAIN_TEXTS, Kind.SUBMISSION)


class ItemDocuments:
    """The versions of an item's documents that one reader may open.

    Reading `parts` fills `unprepared` with the versions that the worker has yet to read.
    """

    def __init__(
        self,
        request: PageRequest,
        connection: Connection,
        readable: Sequence[BriefVersion],
        language: str,
    ) -> None:
        self._request, self._connection, self._language = request, connection, language
        self._t = partial(text, language)
        self._readable = readable
        self._newest = list({version.document: version for version in readable}.values())
        self.unprepared: set[int] = set()

    def parts(self) -> Iterator[Part]:
        for version in self._newest:
            if version.kind is Kind.DRAFT_RESOLUTION:
                yield self._warnings(version)
            if version.kind in MAIN_TEXTS and (changes := self._changes(version)):
                yield changes
            if version.kind is Kind.VERIFICATION:
                yield self._appraisal(version)
            elif version.kind in PARTS:
                yield self._selection(version, self._extract(version))

    def _appraisal(self, version: BriefVersion) -> Part:
        """Return the part that quotes an appraisal, beginning with what it says of this item.

        What it says of other matters comes last, and is folded.
        """
        extract = self._extract(version)
        titles = [other.title for other in self._newest if other.kind in _APPRAISED]
        concerns = concerns_of(extract.quotations, titles)
        ranked = sorted(zip(concerns, extract.quotations, strict=True), key=itemgetter(0))[:MOST]
        own = sum(concern is not Concern.OTHER for concern, _ in ranked)
        chosen = replace(extract, quotations=[quotation for _, quotation in ranked])
        part = self._selection(version, chosen)
        # This item's drafter owes no answer to the others.
        others = [replace(entry, is_point=False) for entry in part.lines[own:]]
        part = replace(part, lines=[*part.lines[:own], *others], shown=min(SHOWN, own))
        return self._with_answers(part, version)

    def _selection(self, version: BriefVersion, extract: Extract) -> Part:
        name = PARTS[version.kind]
        entries = [self._entry(quotation, version) for quotation in extract.quotations]
        notes = [self._t("item_briefs.unread_pages")] if version.has_unread_pages else []
        notes += self._withdrawal_notes(version)
        return replace(self._part(name, version, entries), notes=notes, total=extract.total)

    def _withdrawal_notes(self, version: BriefVersion) -> list[str]:
        later = (versions.c.document == version.document) & (versions.c.number > version.number)
        query = select_versions(later & withdrawn_from(reader_of(self._request)))
        return [
            self._t("item_briefs.withdrawn", number=row.number, reason=row.withdrawn_because)
            for row in self._connection.execute(query.order_by(versions.c.number))
        ]

    def _warnings(self, version: BriefVersion) -> Part:
        entries = [
            Entry(
                key=fingerprint_of((version.document, entry.title)),
                pieces=[(entry.title, "strong"), (f": {entry.note}", "")],
                quoted=False,
                version=version.id,
                page=1,
            )
            for entry in warnings_on(self._request, self._connection, version.id, self._language)
        ]
        return self._part(PartName.WARNINGS, version, entries)

    def _changes(self, version: BriefVersion) -> Part | None:
        """Return the part with a text's changes, or None if there is nothing to compare it with.

        It is compared with the version that the reader opened last, else with the one that the
        committee read. Without an appraisal, it is compared with the version before.
        """
        history = [other for other in self._readable if other.document == version.document]
        query = select(openings.c.version).filter_by(person=self._request.session.person)
        opened = set(
            self._connection.scalars(
                query.where(openings.c.version.in_([other.id for other in history]))
            )
        )
        last_opened = next((other for other in reversed(history) if other.id in opened), None)
        read = self._rendition_read_by_committee(version)
        appraised = next((other for other in history if other.rendition == read), None)
        if last_opened and last_opened is not version:
            old, since = last_opened, "you"
        elif appraised and appraised is not version:
            old, since = appraised, "committee"
        elif read and not appraised:
            return self._unknown_changes(version)
        elif len(history) > 1 and not read:
            old, since = history[-2], "version"
        else:
            return None
        extract = self._extract(version, old)
        entries = [
            self._entry(quotation, old if quotation.fate == Fate.REMOVED else version)
            for quotation in extract.quotations
        ]
        part = self._part(PartName.CHANGES, version, entries)
        title = self._t(f"item_briefs.changes_since_{since}", number=old.number)
        if extract.total and not entries:
            entries = [self._statement("item_briefs.changes_in_tables", version)]
        return replace(part, title=title, lines=entries, total=extract.total)

    def _unknown_changes(self, version: BriefVersion) -> Part:
        """Return a part that says that the committee read a text which this reader cannot open."""
        entry = self._statement("item_briefs.committee_read_another", version)
        part = self._part(PartName.CHANGES, version, [entry])
        return replace(part, title=self._t("item_briefs.changes_since_committee"))

    def _rendition_read_by_committee(self, version: BriefVersion) -> int | None:
        reports = [other for other in self._newest if other.kind is Kind.VERIFICATION]
        is_only_text = sum(other.kind is version.kind for other in self._newest) == 1
        if not (reports and is_only_text):  # of several drafts, nothing says which it appraised
            return None
        report = max(reports, key=lambda other: other.id)
        return text_read_for(self._request.site, self._connection, report.rendition, version.id)

    def _with_answers(self, part: Part, version: BriefVersion) -> Part:
        """Put each recorded answer beside its point. Unanswered points come first."""
        query = select(answers.c.line, answers.c.text).filter_by(rendition=version.rendition)
        recorded = dict(self._connection.execute(query).all())
        # An uploaded response may answer the other points, and nothing here can tell.
        has_response = any(other.kind is Kind.RESPONSE for other in self._newest)
        is_complete = not has_response and any(entry.key in recorded for entry in part.lines)
        entries = []
        for entry in part.lines:
            unanswered = is_complete and entry.key not in recorded and entry.is_point
            aside = self._t("item_briefs.unanswered") if unanswered else recorded.get(entry.key, "")
            label = self._t("item_briefs.drafter") if aside else ""
            entries.append(replace(entry, aside_label=label, aside=aside, unanswered=unanswered))
        entries.sort(key=lambda entry: not entry.unanswered)
        notes = [*part.notes, self._t("item_briefs.see_response")] if has_response else part.notes
        return replace(part, lines=entries, notes=notes, source=version.body or part.source)

    def _extract(self, version: BriefVersion, against: BriefVersion | None = None) -> Extract:
        """Return a stored extract. If it is not ready, note the version and return an empty one."""
        extract = load_extract(self._connection, version, against)
        if extract is None:
            self.unprepared.add(version.id)
        return extract or Extract()

    def _part(self, name: PartName, version: BriefVersion, entries: list[Entry]) -> Part:
        source = self._t(f"documents.kind_{version.kind}")
        if version.kind is Kind.DRAFT_RESOLUTION:
            source = self._t("compare.draft", number=version.number)
        if version.state is not State.ISSUED:  # only the committee that appraises it reads it
            source = self._t("item_briefs.unissued", source=source, title=version.title)
        elif sum(other.kind is version.kind for other in self._newest) > 1:
            source = f"{source}: {version.title}"
        title = self._t(f"item_briefs.part_{name}")
        return Part(
            name=name, title=title, lines=entries, shown=SHOWN, version=version.id, source=source
        )

    def _statement(self, key: str, version: BriefVersion) -> Entry:
        return Entry(
            key=fingerprint_of((version.id, key)),
            pieces=[(self._t(key), "")],
            quoted=False,
            version=version.id,
            page=1,
        )

    def _entry(self, quotation: Quotation, version: BriefVersion) -> Entry:
        key = "item_briefs.attached_article" if quotation.attached else "item_briefs.article"
        clause = self._t("item_briefs.clause", number=quotation.clause) if quotation.clause else ""
        labels = (
            quotation.fate and self._t(f"item_briefs.fate_{quotation.fate}"),
            quotation.article and self._t(key, number=quotation.article) + clause,
        )
        where = "old_page" if quotation.fate == Fate.REMOVED else "page"
        where = "table_page" if quotation.has_table else where
        return Entry(
            # By its words, so that a hidden clause stays hidden in the next version.
            key=fingerprint_of((version.document, quotation.lead, quotation.text, quotation.fate)),
            pieces=_unstressed(quotation.pieces) if quotation.scanned else quotation.pieces,
            label=" · ".join(filter(None, labels)),
            lead=quotation.lead,
            where=self._t(f"item_briefs.{where}", page=quotation.page, number=version.number),
            scanned=quotation.scanned,
            version=version.id,
            page=quotation.page,
            y=quotation.y,
            is_point=quotation.is_point,
        )


def _unstressed(fragments: list[Fragment]) -> list[Fragment]:
    """Take the bold off a scan's figures, which OCR may have misread."""
    return [(words, "" if mark == "strong" else mark) for words, mark in fragments]
