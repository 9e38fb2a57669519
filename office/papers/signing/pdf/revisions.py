"""Decides what the revisions after a signature have done to a PDF."""

from collections.abc import Iterable
from typing import Any

from pyhanko.pdf_utils.generic import IndirectObject
from pyhanko.sign.diff_analysis import (
    DEFAULT_DIFF_POLICY,
    CatalogModificationRule,
    DiffResult,
    FieldMDPRule,
    FormUpdatingRule,
    ModificationLevel,
    SigFieldCreationRule,
    SigFieldModificationRule,
    StandardDiffPolicy,
    SuspiciousModification,
)
from pyhanko.sign.diff_analysis.constants import (
    ACROFORM_EXEMPT_STRICT_COMPARISON,
    ROOT_EXEMPT_STRICT_COMPARISON,
)
from pyhanko.sign.fields import MDPPerm, enumerate_sig_fields
from pyhanko.sign.validation import SignatureCoverageLevel

from office.papers.signing.pdf.habits import SignatureTagRule, set_habits_aside
from office.papers.signing.pdf.structure import (
    annotations_of,
    area_of,
    fits_file,
    is_time_stamp,
    page_area,
    page_count,
    pages_in,
    widgets_of,
)
from office.papers.signing.report import HARMLESS, Since

MAX_LATER_REVISIONS = 200
MAX_PAGE_SHARE = 0.25  # a leader's signature or a seal takes about 0.05
# No rule allows filling any other field, whose value could cover the text.
FIELD_RULES: list[FieldMDPRule] = [
    # Number, date and seal follow the certifying signature, each in a new field.
    SigFieldCreationRule(allow_new_visible_after_certify=True),
    SigFieldModificationRule(),
]
POLICY = StandardDiffPolicy(
    global_rules=[
        *DEFAULT_DIFF_POLICY.global_rules,
        SignatureTagRule().as_qualified(ModificationLevel.FORM_FILLING),
    ],
    form_rule=FormUpdatingRule(FIELD_RULES),
    reject_object_freeing=False,  # `_misuses_object_numbers` decides
)
# A file's first signature sets /SigFlags, and adds /Perms if it certifies the file.
FIRST_POLICY = StandardDiffPolicy(
    global_rules=[
        CatalogModificationRule(ROOT_EXEMPT_STRICT_COMPARISON | {"/Perms"}),
        *(rule for rule in POLICY.global_rules if not isinstance(rule, CatalogModificationRule)),
    ],
    form_rule=FormUpdatingRule(FIELD_RULES, ACROFORM_EXEMPT_STRICT_COMPARISON | {"/SigFlags"}),
    reject_object_freeing=False,
)


class Revisions:
    """Compares each revision with the one before it once, however many signatures precede it."""

    def __init__(self, reader: Any, pdf: bytes) -> None:
        self._reader, self._pdf = reader, pdf
        self._differences: dict[int, DiffResult | None] = {}

    def since(self, embedded: Any) -> Since:
        """Return what has happened after a signature whose digest matches."""
        rest = self._pdf[embedded.byte_range[2] + embedded.byte_range[3] :].strip()
        later = range(embedded.signed_revision + 1, self._reader.total_revisions)
        if embedded.coverage < SignatureCoverageLevel.ENTIRE_REVISION:
            return Since.OTHER
        if not rest:
            return Since.NOTHING
        if not 0 < len(later) <= MAX_LATER_REVISIONS or not rest.endswith(b"%%EOF"):
            return Since.OTHER
        try:
            return self._classify(later, embedded)
        except Exception:  # a malformed update is a change, and no fault of the signature
            return Since.OTHER

    def only_signed_after(self, revision: int) -> bool:
        """Whether later revisions add only signatures, which together are of a plausible size."""
        later = range(revision + 1, self._reader.total_revisions)
        if len(later) > MAX_LATER_REVISIONS or self._classify(later) not in HARMLESS:
            return False
        prepared = _fields(self._reader.get_historical_resolver(revision))
        new = (field for name, field in _fields(self._reader).items() if name not in prepared)
        return not self._cover_too_much([widget for field in new for widget in widgets_of(field)])

    def _classify(self, later: range, embedded: Any = None) -> Since:
        """Return what a range of revisions has done. `embedded` is the signature before them."""
        now = self._reader
        then = now.get_historical_resolver(later.start - 1)
        if page_count(then) != page_count(now):
            return Since.PAGES
        difference, filled = self._combined(later), _fields(now, filled=True)
        # pyHanko lets a signature field be added empty, and that could cover the text.
        if difference is None or difference.changed_form_fields - filled.keys():
            added = _annotation_count(now) > _annotation_count(then)
            return Since.OVERLAID if added else Since.OTHER
        prepared = _fields(then)
        new = [field for name, field in _fields(now).items() if name not in prepared]
        signed = [filled[name] for name in difference.changed_form_fields]
        if any(map(self._is_overlay, new)) or any(map(self._draws_unsigned, signed)):
            return Since.OVERLAID
        if difference.modification_level <= ModificationLevel.LTA_UPDATES:
            return Since.NOTHING
        if not signed:
            # A time stamp may bring default fonts for the form, which only other fields would use.
            is_stamped = new and all("/V" in field for field in new)
            return Since.NOTHING if is_stamped and _has_only_signatures(now) else Since.OVERLAID
        if embedded and _forbids(embedded, difference.changed_form_fields):
            return Since.FORBIDDEN
        return Since.STAMPS if any(map(_drawn_area, new)) else Since.SIGNATURES

    def _combined(self, revisions: range) -> DiffResult | None:
        """Return the sum of what the revisions add, or None if one breaks the policy."""
        level, fields = ModificationLevel.NONE, set[str]()
        for revision in revisions:
            if revision not in self._differences:
                self._differences[revision] = _difference(self._reader, revision)
            if (difference := self._differences[revision]) is None:
                return None
            level = max(level, difference.modification_level)
            fields |= difference.changed_form_fields
        return DiffResult(level, fields)

    def _is_overlay(self, field: Any) -> bool:
        """Whether a new field does more than show a signature of a plausible size."""
        widgets = widgets_of(field)
        if self._draws_unsigned(field) or not all(map(_is_plain_widget, widgets)):
            return True
        return self._cover_too_much(widgets)

    def _cover_too_much(self, widgets: list[Any]) -> bool:
        """Return whether the widgets cover more than `MAX_PAGE_SHARE` of any page."""
        own = {widget.container_ref for widget in widgets}
        for page in pages_in(self._reader.root["/Pages"]):
            here = (
                annotation for annotation in annotations_of(page) if annotation.container_ref in own
            )
            covered = sum(area_of(entry, "/Rect") for entry in here)
            if covered and covered > MAX_PAGE_SHARE * page_area(page):
                return True
        return False

    def _draws_unsigned(self, field: Any) -> bool:
        """Return whether a field draws on the page without a person's signature behind it.

        Anybody can get a time stamp, so nobody answers for what one draws.
        """
        if not _drawn_area(field):
            return False
        if "/V" not in field or is_time_stamp(field["/V"]):
            return True
        return not fits_file(field["/V"], self._pdf)


def _difference(reader: Any, revision: int) -> DiffResult | None:
    """Return what a revision adds, or nothing if it does more than the policy allows."""
    old, new = map(reader.get_historical_resolver, (revision - 1, revision))
    try:
        if _misuses_object_numbers(old, new) or _replaces_through_signature(old, new):
            return None
        set_habits_aside(old, new)
        return (POLICY if _fields(old, filled=True) else FIRST_POLICY).apply(old, new)
    except SuspiciousModification:
        return None


def _misuses_object_numbers(old: Any, new: Any) -> bool:
    """Return whether a revision frees or reuses an object number that was in use.

    That removes content. Freeing an unused number, as iTextSharp does, is harmless.
    """
    if not all(map(old.is_ref_unassignable, new.refs_freed_in_revision())):
        return True
    # pyHanko takes every number from /Size upwards for unused, but /Size may be too low.
    fresh = {ref.idnum for ref in new.explicit_refs_in_revision() if old.is_ref_unassignable(ref)}
    earlier = map(old.reader.xrefs.explicit_refs_in_revision, range(new.revision))
    return any(ref.idnum in fresh for refs in earlier for ref in refs)


def _replaces_through_signature(old: Any, new: Any) -> bool:
    """Return whether a new signature replaces an older object through its /TransformParams.

    pyHanko would allow that for any object.
    """
    replaced = {ref for ref in new.explicit_refs_in_revision() if not old.is_ref_unassignable(ref)}
    before = _fields(old, filled=True)
    values = (
        field["/V"] for name, field in _fields(new, filled=True).items() if name not in before
    )
    entries = (
        entry.get_object()
        for value in values
        if "/Reference" in value
        for entry in value["/Reference"]
    )
    named = (entry.raw_get("/TransformParams") for entry in entries if "/TransformParams" in entry)
    return any(isinstance(entry, IndirectObject) and entry.reference in replaced for entry in named)


def _forbids(embedded: Any, fields: Iterable[str]) -> bool:
    """Return whether a signature forbids filling these fields after it."""
    if embedded.docmdp_level is MDPPerm.NO_CHANGES:
        return True
    return embedded.fieldmdp is not None and any(map(embedded.fieldmdp.is_locked, fields))


def _fields(pdf: Any, *, filled: bool | None = None) -> dict[str, Any]:
    """Return the signature fields by name: all, or only the `filled` or the empty ones."""
    return {str(name): field.get_object() for name, _, field in enumerate_sig_fields(pdf, filled)}


def _has_only_signatures(pdf: Any) -> bool:
    fields = (field.get_object() for field in pdf.root["/AcroForm"]["/Fields"])
    return all(field.get("/FT") == "/Sig" for field in fields)


def _is_plain_widget(widget: Any) -> bool:
    """Return whether an annotation is a widget without actions.

    Other annotations may draw outside their rectangle, and actions may run scripts.
    """
    return widget.get("/Subtype", "/Widget") == "/Widget" and not widget.keys() & {"/A", "/AA"}


def _drawn_area(field: Any) -> float:
    return sum(area_of(widget, "/Rect") for widget in widgets_of(field))


def _annotation_count(pdf: Any) -> int:
    return sum(len(annotations_of(page)) for page in pages_in(pdf.root["/Pages"]))
