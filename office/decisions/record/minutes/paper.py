"""The minutes and their corrections as official papers."""

from collections.abc import Iterator, Sequence
from functools import partial
from textwrap import wrap

from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.agenda.purposes import plain
from office.council.roster.rules import parse_term
from office.decisions.record.account import Account
from office.decisions.record.annexes import annexes_of
from office.decisions.record.minutes.queries import Minutes
from office.decisions.record.minutes.rules import Entry, paragraphs_of, tidy
from office.papers.paperwork.signers import Places, choose_signers, minutes_signers
from office.papers.paperwork.word import origin_name
from office.text.official.addressees import split_recipients
from office.text.official.document import Official, Paragraph, Style
from office.text.official.files import official_pdf, place_of


def places_of(minutes: Minutes) -> Places:
    return minutes_signers(minutes.account.export, minutes.account.chair, minutes.language)


def recipients_in(raw_value: str) -> tuple[str, ...]:
    return tuple(filter(None, map(tidy, split_recipients(raw_value))))


def with_term(session: str, term: str, language: str) -> str:
    """Return a session's name with its term's number and years, unless it states them."""
    name, years = parse_term(term)
    words, parts = plain(session).split(), [session]
    if name and "khoa" not in words:
        parts.append(text(language, "minutes.term_name", name=name))
    if years and "nhiem ky" not in " ".join(words):
        parts.append(text(language, "minutes.term_years", years=years))
    return ", ".join(parts)


def _session_of(minutes: Minutes) -> str:
    session = minutes.account.export.session
    return with_term(session.name, session.term, minutes.language)


def title_of(minutes: Minutes) -> str:
    t, course = partial(text, minutes.language), minutes.course
    if course.returned and course.returned.subject == course.subject:
        return course.returned.title.removeprefix(f"{t('outgoing.type_minutes')} ")
    if course.issued:
        number = course.issued[0].notation
        return t("minutes.correction_title", number=number, session=_session_of(minutes))
    return _session_of(minutes)


def official_of(minutes: Minutes, entries: Sequence[Entry], recipients: str, now: int) -> Official:
    """Return the minutes as a paper without annexes, with the usual two signers."""
    t, export = partial(text, minutes.language), minutes.account.export
    session = _session_of(minutes)
    return Official(
        kind=t("outgoing.type_minutes").upper(),
        title=t("minutes.of_closed", session=session) if minutes.closed else session,
        council=export.session.council,
        place=place_of(export.session.council),
        blocks=tuple(paragraph.block for paragraph in paragraphs_of(entries)),
        signers=choose_signers(places_of(minutes), {}),
        recipients=() if minutes.closed else recipients_in(recipients),
        mark=export.mark,
        made_at=now,
        language=minutes.language,
        origin=origin_of(minutes.account),
    )


def origin_of(account: Account) -> str:
    return origin_name(account.export.session.council, f"minutes:{account.session}:{account.part}")


def add_page_mark(minutes: Minutes, paper: Official) -> Official:
    page_mark = text(
        minutes.language, "minutes.mark_closed" if minutes.closed else "minutes.mark_draft"
    )
    return replace(paper, mark=" · ".join(filter(None, (page_mark, paper.mark))))


def with_annexes(paper: Official, account: Account, language: str) -> Official:
    """Add the annexes. The journal's digest ends the last one, so the signatures cover it too."""
    annexes = list(annexes_of(account, language))
    if annexes:  # there are none before the first sitting
        code = " ".join(wrap(account.export.head.digest, 8))
        paragraph = Paragraph(text(language, "minutes.check_code", code=code), Style.BASIS)
        annexes[-1] = replace(annexes[-1], blocks=(*annexes[-1].blocks, paragraph))
    return replace(paper, annexes=tuple(annexes))


def pdf_with_annexes(paper: Official, account: Account, language: str) -> bytes:
    return official_pdf(with_annexes(paper, account, language))


def correction_of(minutes: Minutes, paper: Official) -> Official:
    t, first = partial(text, minutes.language), minutes.course.issued[0]
    named = {"number": first.notation, "day": f"{first.day:%d/%m/%Y}", "session": paper.title}
    blocks = (
        Paragraph(t("minutes.correction_opening", **named)),
        *_corrected(minutes),
        Paragraph(t("minutes.correction_closing")),
    )
    return replace(paper, blocks=blocks, origin="")


def _corrected(minutes: Minutes) -> Iterator[Paragraph]:
    t, count, heading, before = partial(text, minutes.language), 0, "", ""
    for entry in minutes.entries:
        if entry.paragraph.style is not Style.BODY and entry.source:
            heading = entry.source
        if entry.hand and entry.pending:
            count += 1
            how = (
                "inserted" if not entry.source else "changed" if entry.paragraph.text else "deleted"
            )
            words = {"was": entry.source, "now": entry.paragraph.text, "before": before}
            yield Paragraph(t("minutes.correction_at", count=count, at=heading), Style.HEADING)
            yield Paragraph(t(f"minutes.correction_{how}", **words))
            if entry.paragraph.inset or entry.paragraph.runs:
                yield replace(entry.paragraph.block, key="")
            yield Paragraph(t("minutes.correction_reason", reason=entry.hand.reason))
        before = entry.paragraph.text or before
