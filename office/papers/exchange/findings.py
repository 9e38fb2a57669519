"""Checks a document that has arrived, and words each result for the clerk."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import NamedTuple

from msgspec import convert
from sqlalchemy import Connection

from hub.catalogue import text
from hub.clock import localtime
from office.kit.text import format_timestamp
from office.papers.exchange import signature
from office.papers.exchange.decisions import entry_for
from office.papers.exchange.tables import Enclosure, InboxMessage
from office.papers.incoming.book import double_of
from office.papers.incoming.signatures import current_report
from office.papers.signing.report import Since, Trust, Verdict

GROUNDS = ("changed", "misaddressed", "broken", "double", "other")
_GROUND_BY_VERDICT = {
    Verdict.CHANGED: "changed",
    Verdict.DAMAGED: "changed",
    Verdict.BROKEN: "broken",
    Verdict.ENCRYPTED: "broken",
}


class Finding(NamedTuple):
    """The result of one check. `shape` names the icon that the page draws beside it."""

    shape: str
    words: str
    detail: str = ""
    ground: str = ""  # on which to refuse


def findings_on(
    connection: Connection, package: InboxMessage, files: Sequence[Enclosure], language: str
) -> list[Finding]:
    """Check a document's signatures, its address, and whether it is already in the register.

    Findings that are a ground to refuse it come first.
    """
    t = partial(text, language)
    findings = [
        finding for file in files if file.report for finding in _pdf_signatures(file, language)
    ]
    findings = findings or [Finding("todo", t("exchange.no_pdf"))]
    if package.signature:
        findings.append(
            _package_signature(convert(package.signature, signature.Signature), language)
        )
    if package.addressee:
        findings.append(Finding("done", t("exchange.well_addressed"), package.addressee))
    else:
        findings.append(Finding("late", t("exchange.ground_misaddressed"), "", "misaddressed"))
    came = t("exchange.came", count=package.times, at=format_timestamp(package.arrived_at))
    double = double_of(connection, entry_for(package, localtime(package.arrived_at).date()))
    if double and double.id != package.incoming:
        entry = f"{t('incoming.called', serial=double.serial)}, {double.sender}"
        # An update is meant to have the number of the document that it updates.
        ground = "double" if double.sender == package.sender_name and not package.updates else ""
        shape = "todo" if package.updates else "late"
        findings.append(Finding(shape, t("exchange.same_number"), entry, ground))
    else:
        findings.append(Finding("done", t("exchange.new"), came))
    return sorted(findings, key=lambda finding: not finding.ground)


def _package_signature(checked: signature.Signature, language: str) -> Finding:
    """Describe the XML signature of the package itself.

    It is never a ground to refuse: an axis may rewrite a package, and many vendors sign wrongly.
    """
    words = text(language, f"exchange.signature_{checked.verdict}")
    if checked.verdict is not signature.Verdict.INTACT:
        shape = "late" if checked.verdict is signature.Verdict.CHANGED else "todo"
        return Finding(shape, words, text(language, "exchange.signature_informs"))
    trust = text(language, f"signing.trust_{checked.trust}", issuer=checked.issuer)
    return Finding(
        "done" if checked.trust is Trust.TRUSTED else "todo", words, f"{checked.name}. {trust}"
    )


def _pdf_signatures(file: Enclosure, language: str) -> Iterator[Finding]:
    report = current_report(file.report or {})
    if report is None:
        yield Finding("doing", text(language, "incoming.checking"), file.name)
        return
    ground, headline = _GROUND_BY_VERDICT.get(report.verdict, ""), report.headline(language)
    if not report.unchanged:
        changes = {entry.lines(language)[0]: None for entry in report.signatures if entry.changed}
        detail = " · ".join([file.name, *changes])
        yield Finding("late" if ground else "todo", headline, detail, ground)
        return
    last = report.signatures[-1]
    problems = {
        line: None for entry in report.signatures for line in entry.trust_problems(language)
    }
    signer = " ".join([f"{last.called(language)}.", last.lines(language)[-1], *problems])
    yield Finding("done" if report.verdict is Verdict.VALID else "todo", headline, signer)
    pages = text(language, "exchange.file_pages", name=file.name, count=report.pages)
    if any(entry.since is Since.STAMPS for entry in report.signatures):
        pages = f"{pages} · {text(language, 'signing.since_stamps')}"
    yield Finding("done", text(language, "exchange.unchanged"), pages)
