"""Turns the fields of a paper's form into its signer, and an earlier signer into those fields.

"TM." in it means on behalf of a body, "KT." for its head, "TL." by order and "TUQ." by
authorisation.
"""

import re
from typing import NamedTuple

from msgspec.structs import replace

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.confirm import read_remark
from office.papers.paperwork.drafts import PaperDraft
from office.papers.paperwork.paper import AssembledPaper
from office.papers.paperwork.signers import (
    edition_signers,
    lacks_its_head,
    signers_of,
    unnamed_head,
)
from office.text.official.document import Signer


class Choice(NamedTuple):
    """The fields of a form that choose a paper's signer."""

    signer: str  # a key of `signers_of`, or a name if that has none
    other_signer: str = ""  # signs in ink, for the body of `signer`
    signer_post: str | None = None  # of a typed name; None if the form has no such field


def read_choice(request: PageRequest) -> Choice:
    """Read the chosen or typed signer from the submitted form."""
    chosen, other, post = (read_remark(request, name) for name in Choice._fields)
    return Choice(chosen, other, post if "signer_post" in request.form else None)


def choose_signer(request: PageRequest, draft: PaperDraft, choice: Choice) -> Signer:
    """Return the signer that a form chose or typed."""
    chosen, other, post = choice
    choices = signers_of(request, draft)
    if not choices and (other or chosen):
        head = unnamed_head(request, draft)
        return _in_place_of(head, other or chosen, _post_of(head) if post is None else post)
    aliases = {
        alias: candidate
        for candidate in reversed(choices.values())
        for alias in (candidate.account, f"{candidate.body}:{candidate.account}")
        if candidate.account
    }
    found = (aliases | choices).get(chosen or (other and next(iter(choices))))
    if found is None:
        raise UserError("report.no_signer")
    return _in_place_of(found.signer, other, post or "") if other else found.signer


def replaces_head(request: PageRequest, draft: PaperDraft, choice: Choice) -> bool:
    """Return whether the chosen signer signs for a body whose head is suspended."""
    if not (lacking := lacks_its_head(request, draft)):
        return False
    chosen = signers_of(request, draft).get(choice.signer)
    return chosen is None or chosen.body in lacking


def former_choice(request: PageRequest, paper: AssembledPaper) -> Choice:
    """Return the form's defaults: the signer of the last or corrected edition, or the usual one."""
    choices = {key: candidate.signer for key, candidate in signers_of(request, paper.draft).items()}
    edition = paper.edition or paper.replaces
    signers = edition_signers(request, edition.id if edition else None)
    former = next(reversed(signers.values()), None)
    if not choices:
        former = former or unnamed_head(request, paper.draft)
        return Choice(former.name, "", _post_of(former))
    if former is None:
        return Choice(next(iter(choices)))
    keys = sorted(choices, key=lambda key: _body_of(choices[key]) != _body_of(former))
    for key in keys:
        if choices[key] == former or (former.person and choices[key].person == former.person):
            return Choice(key)
    # Somebody who signed on screen and is no longer offered has left the post.
    return Choice(keys[0]) if former.person else Choice(keys[0], former.name, _post_of(former))


def _in_place_of(signer: Signer, name: str, post: str) -> Signer:
    """Return a signer called `name`, who signs in ink for the same body as `signer`.

    Only a post that was typed is printed, whether as `post` or before the name.
    """
    lines = _body_of(signer)
    post_lines = [line for line in signer.capacity.upper().splitlines() if line not in lines]
    head = post_lines[0].removeprefix("KT. ") if post_lines else ""
    if head and (titled := re.match(rf"(?i)((?:phó )?{re.escape(head)}(?: HĐND)?)\W+(.+)", name)):
        post, name = titled.groups()
    post = post.upper()
    needs_head = not post and not any(line.startswith("TM.") for line in lines)
    if head and (needs_head or post.startswith(f"PHÓ {head}")):
        lines.append(f"KT. {head}")
    capacity = "\n".join(filter(None, (*lines, post)))
    name = name.title() if name.islower() else name
    return replace(signer, capacity=capacity, name=name, person="")


def _body_of(signer: Signer) -> list[str]:
    """Return the lines that say on whose behalf, or by whose order, somebody signs."""
    lines = signer.capacity.upper().splitlines()
    return [line for line in lines if line.startswith(("TM.", "TL.", "TUQ."))]


def _post_of(signer: Signer) -> str:
    """Return the post in the last line of a signer's capacity, or "" if that names none."""
    last = signer.capacity.upper().rpartition("\n")[2]
    return "" if last in _body_of(signer) or last.startswith("KT.") else last
