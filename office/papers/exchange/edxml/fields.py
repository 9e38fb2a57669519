"""Reads the fields of an edXML message from its XML tree, and keeps unknown elements."""

from collections.abc import Iterable, Iterator
from typing import Any
from xml.etree.ElementTree import Element, tostring

from office.papers.exchange.edxml.faults import BadPackage, Leniency
from office.papers.exchange.edxml.layout import ORGAN, Block, Field, indexed_path
from office.papers.exchange.edxml.messages import Extra
from office.papers.exchange.edxml.parser import key_of
from office.papers.exchange.edxml.values import tidy

SIGNATURES = ("signature", "digitalsignature")
# What holds the parts together, in any vendor's nesting.
FRAMES = {"edxml", "edxmlenvelope", "edxmlheader", "edxmlbody", "edxmlmanifest"}
FRAMES |= {"envelope", "header", "body", "manifest", "document"}
FRAMES |= {"attachmentencoded", "attachments", "attachmentlist"}
WRAPPERS = {"To": ("ToList", "Tos", "Toes"), "TraceHeader": ("TraceHeaders",)}
QUOTED = 60  # letters of a wrong value


def text_of(element: Element) -> str:
    return tidy("".join(element.itertext()))


def children(parent: Element, *names: str) -> list[Element]:
    """Return the children of these names; an extension's element of the same name comes last."""
    keys = set(map(key_of, names))
    return sorted(
        (element for element in parent if key_of(element.tag) in keys),
        key=lambda element: "}" in element.tag,
    )


class Picker:
    """Reads values from a package's tree, and remembers which elements it has understood."""

    def __init__(self, root: Element, leniency: Leniency) -> None:
        self.root, self.leniency = root, leniency
        self._paths: dict[Element, str] = {}  # of the elements that were understood

    def parts(self, *names: str) -> list[Element]:
        """Return the elements of these names, wherever in the package they stand."""
        return list(self._parts(self.root, set(map(key_of, names))))

    def _parts(self, parent: Element, keys: set[str]) -> Iterator[Element]:
        """Yield the outermost descendants with one of these keys, and mark them as understood."""
        for element in parent:
            if key_of(element.tag) in keys:
                self._paths.setdefault(element, "")
                yield element
            elif key_of(element.tag) not in SIGNATURES:  # these have a Manifest and References too
                yield from self._parts(element, keys)

    def all(self, parent: Element, *names: str) -> list[Element]:
        """Return the children of these names, and mark them as understood."""
        elements = children(parent, *names)
        self._paths |= dict.fromkeys(elements, "")
        return elements

    def first_text(self, parent: Element, *names: str) -> str:
        """Return the first text in a child or an attribute of one of these names."""
        attributes = {key_of(name): tidy(value) for name, value in parent.items()}
        texts = [text_of(element) for name in names for element in self.all(parent, name)]
        return next(filter(None, (*texts, *(attributes.get(key_of(name)) for name in names))), "")

    def fields(self, parent: Element, path: str, fields: Iterable[Field]) -> dict[str, Any]:
        """Return the values of those fields that are present. An empty element counts as absent."""
        self._paths[parent] = path
        result = {}
        for field in fields:
            read = (self._value(element, field) for element in self._holders(parent, field))
            if values := tuple(entry for entry in read if entry is not None):
                result[field.name] = values if field.many else values[0]
        return result

    def _holders(self, parent: Element, field: Field) -> list[Element]:
        """Return the elements that hold a field's values, and record their paths.

        Empty elements are skipped, but count as understood. Unless the field takes `many` values,
        only the first is returned.
        """
        elements, path = (
            [parent, *self.all(parent, *WRAPPERS.get(field.path, ()))],
            self._paths[parent],
        )
        for step in field.path.split("/"):
            path = f"{path}/{step}"
            elements = [element for above in elements for element in children(above, step)]
            self._paths |= {
                element: path
                for entry in elements
                if not text_of(entry)
                for element in entry.iter()
            }
            elements = [element for element in elements if text_of(element)][
                : None if field.many else 1
            ]
            self._paths |= {
                element: indexed_path(path, place) for place, element in enumerate(elements)
            }
        if field.kind is ORGAN:
            elements = [
                element
                for entry in elements
                for element in self.all(entry, "Organization", "Organ") or [entry]
            ]
            return (
                [element for entry in elements for element in self._each_organ(entry)]
                if field.many
                else elements
            )
        return elements

    def _each_organ(self, holder: Element) -> list[Element]:
        """Split an element with several identifiers into one for each body.

        Its name is dropped then, since it is not known whose it is.
        """
        ids = [
            child
            for child in children(holder, "OrganId")
            if text_of(child) and "}" not in child.tag
        ]
        if len(ids) < 2:
            return [holder]
        organs = [Element(holder.tag) for _ in ids]
        for organ, element in zip(organs, ids, strict=True):
            organ.append(element)
            self._paths[organ] = self._paths[holder]
        return organs

    def _value(self, element: Element, field: Field) -> Any:
        """Parse an element's value. A bad one gives None, unless the field is vital."""
        if isinstance(field.kind, Block):
            return field.kind.make(**self.fields(element, self._paths[element], field.kind.fields))
        text = self._code(element) or text_of(element)
        try:
            return field.kind.read(text)
        except ValueError:
            if field.kind.vital or self.leniency.strict:
                raise BadPackage(
                    "edxml.bad_value", element=field.path, value=text[:QUOTED]
                ) from None
        self.leniency.forgive("edxml.value_dropped")
        return None

    def _code(self, element: Element) -> str:
        """Return "number/notation" if an element gives a code in two parts, or else ""."""
        parts = (self.first_text(element, name) for name in ("CodeNumber", "CodeNotation"))
        return "/".join(filter(None, parts))

    def extras(self) -> tuple[Extra, ...]:
        """Return the elements that were not understood, so that they can be written again."""
        return tuple(sorted(self._left(self.root), key=lambda extra: (extra.parent, extra.xml)))

    def _left(self, parent: Element) -> Iterator[Extra]:
        """Yield the outermost elements below `parent` in which nothing was understood."""
        path = self._paths.get(parent, "")
        for element in parent:
            if key_of(element.tag) in SIGNATURES:
                continue
            frame = not path and key_of(element.tag) in FRAMES
            if frame or any(below in self._paths for below in element.iter()):
                yield from self._left(element)
            else:
                element.tail = None
                yield Extra(path, tostring(element, "unicode"))
