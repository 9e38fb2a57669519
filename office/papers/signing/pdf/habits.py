"""Sets aside what signing programs rewrite on the way, although it changes nothing on any page.

pyHanko compares two revisions object by object, and takes each such habit for a change. Only its
copies in memory are altered here.
"""

from collections.abc import Iterator
from typing import Any

from pyhanko.pdf_utils.generic import ArrayObject, DictionaryObject
from pyhanko.sign.diff_analysis import ReferenceUpdate, SuspiciousModification, WhitelistRule
from pyhanko.sign.diff_analysis.constants import VRI_KEY_PATTERN

from office.papers.signing.pdf.structure import entry_of, pages_in

TAGS = "/StructTreeRoot"
TAG_INDEX = {"/ParentTree", "/ParentTreeNextKey", "/Nums", "/Limits"}


def set_habits_aside(old: Any, new: Any) -> None:
    """Make two successive revisions alike where they differ only by a program's habit."""
    for before, after in zip(*(pages_in(each.root["/Pages"]) for each in (old, new)), strict=False):
        _align_pages(before, after)
    _forget_renewed_proofs(old, new)
    if _tags_of(old) != _tags_of(new):
        raise SuspiciousModification("the tags were replaced")
    for revision in old, new:
        revision.root.pop(TAGS, None)  # `SignatureTagRule` judges them
        revision.root["/Pages"].pop("/ITXT", None)  # iText's version
        # LibreOffice's source file, which iText drops while it keeps the reference to it.
        revision.trailer_view.pop("/AdditionalStreams", None)
        _inline_output_intents(revision)


class SignatureTagRule(WhitelistRule):
    """Lets a tagged document, as Word exports one, get a tag for each new signature."""

    def apply(self, old: Any, new: Any) -> Iterator[ReferenceUpdate]:
        """Approve the tags that only gain a field's tag, and the new objects that they name.

        The tags were set aside, so an object that still has a use is more than a tag.
        """
        for ref in new.explicit_refs_in_revision():
            if old.is_ref_unassignable(ref) or old.usage_map.usages_of(ref):
                continue
            if _gains_field_tags(old(ref), new(ref)):
                yield ReferenceUpdate(ref)
                added = new.collect_dependencies(new(ref), since_revision=new.revision)
                yield from map(ReferenceUpdate, filter(old.is_ref_unassignable, added))


def _align_pages(before: Any, after: Any) -> None:
    """Have a page's size and resources compared by value, wherever each revision keeps them."""
    if "/MediaBox" in after and "/MediaBox" not in before:  # iText copies it into the page
        before["/MediaBox"] = _inherited_size(before)
    key = "/Resources"
    if key in before and key in after and before.raw_get(key) != after.raw_get(key):
        before[key], after[key] = before[key], after[key]  # reading follows the reference


def _inherited_size(node: Any) -> Any:
    return node.raw_get("/MediaBox") if "/MediaBox" in node else _inherited_size(node["/Parent"])


def _forget_renewed_proofs(old: Any, new: Any) -> None:
    """Have a signature's list of proofs count as new where an archive has written it again."""
    before, after = (entry_of(entry_of(each.root, "/DSS"), "/VRI") or {} for each in (old, new))
    for lists in before, after:
        if lists.get("/Type") == "/VRI":
            del lists["/Type"]
    for key in [key for key in before if VRI_KEY_PATTERN.fullmatch(key)]:
        if dict.get(before, key) != dict.get(after, key):
            del before[key]


def _inline_output_intents(revision: Any) -> None:
    """Replace references to output intents by the objects, which PDFBox writes apart."""
    intents = revision.root.get("/OutputIntents")
    if isinstance(intents, ArrayObject):
        revision.root["/OutputIntents"] = ArrayObject(entry.get_object() for entry in intents)


def _tags_of(revision: Any) -> Any:
    """Return the reference to a revision's tags as the file has it, or None."""
    return dict.get(revision.reader.get_object(revision.root_ref, revision.revision), TAGS)


def _gains_field_tags(before: Any, after: Any) -> bool:
    """Return whether a tag, or a part of the tags' index, differs only by new tags of fields."""
    if isinstance(before, ArrayObject) and isinstance(after, ArrayObject):
        return before != after and _is_extended(before, after)
    if type(before) is not DictionaryObject or type(after) is not DictionaryObject:
        return False
    differing = {key for key in {*before, *after} if dict.get(before, key) != dict.get(after, key)}
    if "/K" in differing and not _is_extended(_children(before), _children(after)):
        return False
    return bool(differing) and differing <= TAG_INDEX | {"/K"}


def _children(tag: Any) -> list[Any]:
    """Return what a tag holds. A single child needs no array."""
    if "/K" not in tag:
        return []
    return tag["/K"] if isinstance(tag["/K"], ArrayObject) else [tag.raw_get("/K")]


def _is_extended(before: list[Any], after: list[Any]) -> bool:
    """Return whether a list has only been continued with tags of fields, or their index numbers."""
    before, after = list(before), list(after)  # pyHanko's arrays can't be sliced
    added = [entry.get_object() for entry in after[len(before) :]]
    tags = [entry for entry in added if not isinstance(entry, int)]
    return after[: len(before)] == before and bool(tags) and all(map(_is_field_tag, tags))


def _is_field_tag(tag: Any) -> bool:
    """Return whether a tag stands for an annotation, and puts no words in its place."""
    if entry_of(tag, "/S") != "/Form" or "/ActualText" in tag:
        return False
    return all(entry_of(child.get_object(), "/Type") == "/OBJR" for child in _children(tag))
