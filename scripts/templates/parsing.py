"""Read a template as a tree of HTML elements and Jinja statements."""

import re
from dataclasses import dataclass, field

from jinja2 import Environment, nodes

from hub.web.whitespace import MARKER, ExplicitWhitespace
from scripts.templates.expressions import STRING

ENVIRONMENT = Environment(
    autoescape=True, trim_blocks=True, lstrip_blocks=True, extensions=[ExplicitWhitespace]
)
# Each Jinja tag is replaced by one private-use character, so that patterns can read the HTML.
_FIRST_MASK = 0xF0000
_MASKS = "\U000f0000-\U000ffffd"
MASK = re.compile(f"[{_MASKS}]")
HTML_TAG = re.compile(rf"""<(/?)([a-zA-Z!][\w-]*|[{_MASKS}])((?:"[^"]*"|'[^']*'|[^>"'])*)>""")
# The pieces between which a line may end: in content, in a start tag, and in an attribute.
CONTENT = re.compile(rf"{HTML_TAG.pattern}|[^< \t\n{_MASKS}]+|[^ \t\n]")
ATTRIBUTES = re.compile(rf"""(?:[\w:-][\w:{_MASKS}-]*=)(?:"[^"]*"|'[^']*')|{CONTENT.pattern}""")
_PAIRED = {"autoescape", "block", "call", "filter", "for", "if", "macro", "set", "with"}


@dataclass
class Node:
    """A tag or a word. An opening tag has `children`, and its `end` is the next tag of its own."""

    gap: str  # the whitespace that is output before it
    text: str
    children: list[Node] = field(default_factory=list)
    end: Node | None = None

    def flat(self) -> str:
        rest = [*self.children, self.end] if self.end else []
        return self.text + "".join(node.gap + node.flat() for node in rest)


class Template:
    """A template's literal output, `text`, with a mask in the place of each Jinja tag."""

    def __init__(self, source: str) -> None:
        self.text = ""
        self._tags: dict[int, str] = {}
        tag = ""
        for _, kind, value in ENVIRONMENT.lex(ENVIRONMENT.preprocess(source)):
            if kind == "raw_begin":
                raise ValueError('cannot format a raw block; write its text as {{ "…" }}')
            if kind == "data":
                self.text += value
            elif kind.endswith("_begin"):
                tag = value.strip()[:2]
            elif kind.endswith("_end"):
                self._add_tag(tag[:2], tag[2:].strip(), value.strip()[-2:])
            else:
                tag += value

    def _add_tag(self, start: str, code: str, end: str) -> None:
        if start != "{#" and "\n" in code:
            breaks = rf"({STRING.pattern})|(?<=[(\[{{])\n\s*|\n\s*(?=[)\]}}])|(\s*\n\s*)"
            code = re.sub(breaks, lambda match: " " if match[2] else match[1] or "", code)
        tag = f"{start} {code} {end}"
        if space := re.fullmatch(r'\{\{ "([ \t]+)" \}\}', tag):
            self.text += space[1]
        elif code and tag != MARKER:
            mask = _FIRST_MASK + len(self._tags)
            self._tags[mask] = tag
            self.text += chr(mask)

    def unmask(self, text: str) -> str:
        return text.translate(self._tags)

    def keyword(self, text: str) -> str:
        """Return "if" for the mask of an `{% if %}`, and so on; "assign" for `{% set a = b %}`."""
        tag = self.unmask(text[:1])
        if re.match(r"\{% set [\w\s,.()]+=", tag):
            return "assign"
        match = re.match(r"\{% (\w+)", tag)
        return match[1] if match else ""

    def parse(self, text: str, pieces: re.Pattern[str] = CONTENT) -> list[Node]:
        """Build the tree. A tag whose partner is missing, or in another branch, stays a leaf."""
        siblings: list[Node] = []
        position = 0
        for match in pieces.finditer(text):
            node = Node(text[position : match.start()], match[0])
            position = match.end()
            index = self._find_opening(siblings, node)
            if index is None:
                siblings.append(node)
                continue
            opening = _last_branch(siblings[index])
            opening.children = siblings[index + 1 :]
            opening.end = node
            del siblings[index + 1 :]
        if position < len(text):
            siblings.append(Node(text[position:], ""))
        return siblings

    def _find_opening(self, siblings: list[Node], node: Node) -> int | None:
        ends_branch = self.keyword(node.text).startswith(("end", "elif", "else"))
        if not ends_branch and not node.text.startswith("</"):
            return None
        for index in reversed(range(len(siblings))):
            candidate = _last_branch(siblings[index]).text
            if self.keyword(candidate) in {*_PAIRED, "elif", "else"}:
                return index if ends_branch else None
            tag = HTML_TAG.fullmatch(candidate)
            if tag and not tag[1] and self.unmask(f"</{tag[2]}>") == self.unmask(node.text):
                return index
        return None


def _last_branch(node: Node) -> Node:
    return _last_branch(node.end) if node.end else node


def syntax_tree(source: str) -> nodes.Template:
    """Return Jinja's own tree, with adjacent text joined. Equal trees render the same bytes."""
    tree = ENVIRONMENT.parse(source)
    for output in list(tree.find_all(nodes.Output)):
        output.nodes = _join_text(output.nodes)
    if tree.body and isinstance(tree.body[0], nodes.Extends):
        # Jinja outputs nothing between the blocks of a child template.
        tree.body = [node for node in tree.body if not isinstance(node, nodes.Output)]
    return tree


def _join_text(parts: list[nodes.Expr]) -> list[nodes.Expr]:
    joined: list[nodes.Expr] = []
    for part in parts:
        if isinstance(part, nodes.Const) and str(part.value).isspace():
            part = nodes.TemplateData(part.value)
        previous = joined[-1] if joined else None
        if isinstance(part, nodes.TemplateData) and isinstance(previous, nodes.TemplateData):
            previous.data += part.data
        else:
            joined.append(part)
    return joined
