"""The checks on a document that has arrived, each in words."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple

from msgspec import convert

from hub.catalogue import text
from office.exchange import signature
from office.exchange.deciding import entry_for
from office.exchange.overview import moment
from office.incoming.book import double_of
from office.signing.report import Report, Since, Trust, Verdict

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import Connection, Row

GROUNDS = ("changed", "misaddressed", "broken", "double", "other")
_AGAINST = {
    Verdict.CHANGED: "changed",
    Verdict.DAMAGED: "changed",
    Verdict.BROKEN: "broken",
    Verdict.ENCRYPTED: "broken",
}


class Finding(NamedTuple):
    shape: str
    words: str
    detail: str = ""
    ground: str = ""  # on which to refuse


def findings_on(
    connection: Connection, package: Row[Any], files: Sequence[Row[Any]], language: str
) -> list[Finding]:
    """Return what speaks against a document first."""
    say = partial(text, language)
    found = [it for one in files if one.report for it in _signatures(one, language)]
    found = found or [Finding("todo", say("exchange.no_pdf"))]
    if package.signature:
        found.append(_own_signature(convert(package.signature, signature.Signature), language))
    if package.addressee:
        found.append(Finding("done", say("exchange.well_addressed"), package.addressee))
    else:
        found.append(Finding("late", say("exchange.ground_misaddressed"), "", "misaddressed"))
    came = say("exchange.came", count=package.times, at=moment(package.arrived_at))
    double = double_of(connection, entry_for(package))
    if double and double["id"] != package.incoming and not package.updates:
        entry = f"{say('incoming.called', serial=double['serial'])}, {double['sender']}"
        ground = "double" if double["sender"] == package.sender_name else ""
        found.append(Finding("late", say("exchange.same_number"), entry, ground))
    else:
        found.append(Finding("done", say("exchange.new"), came))
    return sorted(found, key=lambda it: not it.ground)


def _own_signature(it: signature.Signature, language: str) -> Finding:
    """Never a ground to refuse: an axis may rewrite a package, and many vendors sign wrongly."""
    words = text(language, f"exchange.signature_{it.verdict}")
    if it.verdict is not signature.Verdict.INTACT:
        shape = "late" if it.verdict is signature.Verdict.CHANGED else "todo"
        return Finding(shape, words, text(language, "exchange.signature_informs"))
    trust = text(language, f"signing.trust_{it.trust}", issuer=it.issuer)
    return Finding("done" if it.trust is Trust.TRUSTED else "todo", words, f"{it.name}. {trust}")


def _signatures(file: Row[Any], language: str) -> Iterator[Finding]:
    report = convert(file.report, Report)
    ground, headline = _AGAINST.get(report.verdict, ""), report.headline(language)
    if not report.unchanged:
        changes = {it.lines(language)[0]: None for it in report.signatures if it.changed}
        detail = " · ".join([file.name, *changes])
        yield Finding("late" if ground else "todo", headline, detail, ground)
        return
    last = report.signatures[-1]
    problems = {line: None for it in report.signatures for line in it.trust_problems(language)}
    signer = " ".join([f"{last.called(language)}.", last.lines(language)[-1], *problems])
    yield Finding("done" if report.verdict is Verdict.VALID else "todo", headline, signer)
    pages = text(language, "exchange.file_pages", name=file.name, count=report.pages)
    if any(it.since is Since.STAMPS for it in report.signatures):
        pages = f"{pages} · {text(language, 'signing.since_stamps')}"
    yield Finding("done", text(language, "exchange.unchanged"), pages)
