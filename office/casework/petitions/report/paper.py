"""Words the report to the session: the clerk's passages around sentences made from the figures.

A draft's `lacks` is the catalogue key of the reason why it cannot be submitted.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.catalogue import LANGUAGES, text
from hub.meeting.rules.thresholds import percent as hundredths
from hub.web.requests import PageRequest
from office.casework.petitions.evaluation.queue import DENIED
from office.casework.petitions.permissions import KEEP, READ_PAPERS
from office.casework.petitions.report.editions import (
    Reports,
    figures_path,
    name_of,
    rounds_by_fingerprint,
)
from office.casework.petitions.report.figures import (
    RESULTS,
    Figures,
    ReportRow,
    result_label,
    sum_of,
)
from office.casework.petitions.report.tables import PASSAGES, wordings
from office.casework.petitions.rules import REPORT_PAPER
from office.casework.petitions.tables import petitions
from office.kit.council.workspace import workspace_key
from office.kit.formats import format_number
from office.kit.rendering import format_percent
from office.kit.rights import actor_of, may
from office.kit.tabular.cells import format_value
from office.papers.paperwork.drafts import (
    FACTS_HERE,
    PaperDraft,
    own_issuer,
    own_leaders,
    paper_path,
    say,
)
from office.papers.paperwork.store import Edition, stored_text
from office.text.official.document import Annex, Block, Paragraph, Style, Table

ANNEXED = ("level", "body", "place", "committee")
WIDTHS = (4, 20, 6, *(7,) * len(RESULTS))
MOST_QUOTED = 50
OFFICIAL = LANGUAGES[0]  # the paper's language, whichever its reader has chosen
_figure = partial(format_number, OFFICIAL)


def share(part: int, whole: int) -> str:
    return format_percent(hundredths(part, whole))


def load_draft(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the report with the key `round:serial`, or None if it is unknown or forbidden."""
    if not may(actor_of(request), READ_PAPERS, {}):
        return None
    subject, fingerprint = f"{REPORT_PAPER}:{key}", key.partition(":")[0]
    reports, rounds = Reports(request.db, fingerprint), rounds_by_fingerprint(request.db)
    was_submitted = any(edition.subject == subject for edition in reports.editions)
    if not (was_submitted or (fingerprint in rounds and subject == reports.next_subject)):
        return None
    draft = word_report(request, rounds.get(fingerprint), reports.before(subject))
    if fingerprint not in rounds:  # its petitions have all gone to other rounds
        return replace(draft, facts=(), annexes=(), lacks="report.no_such_round")
    if reports.under_way:
        return replace(draft, lacks="report.under_way")
    if draft.may_edit and subject != reports.open_subject:
        return replace(draft, links=(("report.another", paper_path(reports.open_subject)),))
    return draft


def word_report(request: PageRequest, round: str | None, previous: Edition | None) -> PaperDraft:
    """Return a report with today's figures, and what people wrote of the `previous` one."""
    figures = Figures(request.db, round, request.today, OFFICIAL)
    words, recipients = _proposed(request.db, round, previous)
    return PaperDraft(
        type="report",
        title=say("report.paper_title") + (f" ({round})" if round else ""),
        issuer=own_issuer(),
        facts=tuple(_facts(figures)),
        text=words,
        annexes=tuple(
            Annex(say(f"report.annex_{name}"), (_table(name, figures.by(name)),))
            for name in (("round", *ANNEXED) if round is None else ANNEXED)
        ),
        recipients=recipients,
        signed_for=(own_leaders(),),
        parent=(text(request.user.language, "report.entry"), figures_path(round)),
        may_edit=may(actor_of(request), KEEP, {}),
        snapshot=True,
    )


def _proposed(
    connection: Connection, round: str | None, previous: Edition | None
) -> tuple[str, tuple[str, ...]]:
    """Return a report's text and recipients before anybody has edited them."""
    if previous and (words := stored_text(connection, previous.subject).submitted_text):
        return words, previous.recipients
    query = select(*wordings.c[PASSAGES]).filter_by(round=workspace_key(name_of(round)))
    row = connection.execute(query).first()
    passages = row._asdict() if row else {name: say(f"report.usual_{name}") for name in PASSAGES}
    return text_of(passages), tuple(filter(None, passages["recipients"].splitlines()))


def text_of(passages: Mapping[str, str]) -> str:
    lines = [passages.get("opening", ""), FACTS_HERE]
    filled = (name for name in ("assessment", "proposals") if passages.get(name))
    for numeral, name in zip(("IV", "V"), filled, strict=False):
        lines += [_heading(numeral, name).text, passages[name]]
    return "\n".join((*lines, say("report.paper_end")))


def _heading(numeral: str, part: str) -> Paragraph:
    return Paragraph(f"{numeral}. {say(f'report.part_{part}')}", Style.PART)


def _facts(figures: Figures) -> Iterator[Block]:
    summary, fields = figures.summary(), figures.by("field")
    yield Paragraph(say("report.paper_as_of", day=format_value(figures.today)))
    yield _heading("I", "intake")
    yield from _intake(summary, figures.by("level"))
    yield _heading("II", "answers")
    yield from _answers(summary, figures)
    yield _heading("III", "results")
    yield from _results(summary, fields)
    yield _table("field", fields)
    yield from _voters(summary, figures)


def _format_summary(key: str, summary: Mapping[str, int], **more: str) -> str:
    return say(key, **{name: _figure(count) for name, count in summary.items()}, **more)


def _either(sentence: str, summary: Mapping[str, int], *two: str) -> list[str]:
    """Return a list with one sentence about two figures, or an empty list if both are zero.

    If only one is zero, the sentence speaks of the other alone.
    """
    some = [name for name in two if summary[name]]
    return (
        [_format_summary(f"report.paper_{sentence if some[1:] else some[0] + '_only'}", summary)]
        if some
        else []
    )


def _intake(summary: Mapping[str, int], levels: Sequence[ReportRow]) -> Iterator[Block]:
    steps = [
        _format_summary(f"report.paper_{value}", summary)
        for value in ("merged", "split", "moved")
        if summary[value]
    ]
    sorted_out = (
        _format_summary("report.paper_sorted", summary, steps="; ".join(steps)) if steps else ""
    )
    yield Paragraph(f"{_format_summary('report.paper_received', summary)} {sorted_out}".strip())
    if levels:
        each = (
            f"{level.label}: {_figure(level.total)} ({share(level.total, summary['total'])})"
            for level in levels
        )
        yield Paragraph(say("report.paper_levels", levels="; ".join(each)))


def _answers(summary: Mapping[str, int], figures: Figures) -> Iterator[Block]:
    undated = summary["answered"] - summary["on_time"] - summary["late"]
    sentences = [
        _format_summary(
            "report.paper_answered", summary, share=share(summary["answered"], summary["total"])
        )
    ]
    sentences += _either("timely", summary, "on_time", "late")
    sentences += [say("report.paper_undated", count=_figure(undated))] if undated else []
    sentences += [_format_summary("report.paper_unsent", summary)] if summary["unsent"] else []
    yield Paragraph(" ".join(sentences))
    if summary["owed"]:
        yield Paragraph(_format_summary("report.paper_owed", summary))
    for body, count, overdue in figures.owing():
        key = "report.paper_owes_late" if overdue else "report.paper_owes"
        yield Paragraph(say(key, body=body, count=_figure(count), overdue=_figure(overdue)))


def _results(summary: Mapping[str, int], fields: Sequence[ReportRow]) -> Iterator[Block]:
    whole = sum_of(fields, OFFICIAL)
    if whole.total:
        yield Paragraph(_format_summary("report.paper_results", summary))
    for result in (entry for entry in RESULTS if whole.counts[entry]):
        count, label = whole.counts[result], result_label(OFFICIAL, result)
        counted = {"count": _figure(count), "share": share(count, whole.total)}
        yield Paragraph(_format_summary("report.paper_result", summary, label=label, **counted))


def _voters(summary: Mapping[str, int], figures: Figures) -> Iterator[Block]:
    """Yield what voters confirmed, and quote the petitions whose result they deny."""
    yield from map(Paragraph, _either("voters", summary, "confirmed", "denied"))
    denied = select(petitions).where(figures.scope, DENIED).order_by(petitions.c.id)
    for row in figures.connection.execute(denied.limit(MOST_QUOTED)):
        words = " ".join(row.text.split())  # on one line, where an erasure finds it again
        yield Paragraph(say("report.paper_denied", body=row.body, text=words))
    if (rest := summary["denied"] - MOST_QUOTED) > 0:
        yield Paragraph(say("report.paper_more", count=_figure(rest)))


def _table(dimension: str, breakdown: Sequence[ReportRow]) -> Table:
    def cells(place: object, row: ReportRow) -> tuple[str, ...]:
        counts = (row.total, *(row.counts[result] for result in RESULTS))
        return (str(place), row.label, *map(_figure, counts))

    heads = (say("report.ordinal"), say(f"report.head_{dimension}"), say("report.total"))
    rows = (
        *(cells(*row) for row in enumerate(breakdown, 1)),
        cells("", sum_of(breakdown, OFFICIAL)),
    )
    return Table((*heads, *(result_label(OFFICIAL, result) for result in RESULTS)), rows, WIDTHS)
