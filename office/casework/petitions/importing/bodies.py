"""Finds the lead agency where one cell of an imported table names several agencies (bodies).

The lead answers the petition, and the others help. A role is the word that says which is which.
"""

import re

from office.kit.fingerprints import fingerprint_of
from office.kit.tabular.findings import literal_choice
from office.kit.tabular.review import KEEP, Choice
from office.kit.tabular.rows import Row

_BODY = (
    r"(?:các |sở |ban |ubnd|ủy ban|uỷ ban|phòng (?!chống|cháy)|văn phòng|bộ |cục |chi cục|công an"
    r"|công ty|tổng công ty|thanh tra|trung tâm|điện lực|bảo hiểm|ngân hàng|kho bạc|bql|bhxh|thuế )"
)
# Names have commas and "và" too, so these separate only before a word that begins a name.
_NEXT_BODY = re.compile(
    rf";|(?<!hđnd)(?<!văn phòng)(?:[,/\n]| và| cùng| [&+–-])\s*(?:[+–-] ?|\d[.)] )?(?={_BODY})",
    re.I,
)
_ROLE = re.compile(
    r"(?:(?:cơ quan|đơn vị|và) )?(?<!hội đồng )\b(chủ trì|chu tri|phối hợp|phoi hop|p/h)\b"
    r"(?: cùng)?(?: với| voi)?(?: giải quyết| thực hiện| trả lời)?",
    re.I,
)
_EDGE = " \n,;:.+–-"


def split_bodies(row: Row) -> None:
    """Keep the lead in the row's `body` and add the others to `helping`.

    If the cell does not say which leads, ask the clerk. Without a choice, the row stays as it is.
    """
    cell = "\n".join(row.lines("body"))
    parts = _ROLE.split(cell)  # names and roles in turn
    groups = [_names(part) for part in parts[::2]]
    names = list(dict.fromkeys(name for group in groups for name in group))
    if not names or (len(names) == 1 and not any(map(_is_lead, parts[1::2]))):
        return
    lead = _stated_lead(parts, groups) or _ask(row, names)
    if not lead:
        return
    row.put("body", lead)
    others = [name for name in names if name not in (lead, *_names(row.written("helping")))]
    if others and "helping" not in row.corrected:
        row.put("helping", "; ".join(filter(None, (*others, row.written("helping")))))


def _names(text: str) -> list[str]:
    return list(filter(None, map(_trim, _NEXT_BODY.split(text))))


def _trim(name: str) -> str:
    """Drop list marks, and the brackets that a role has left behind."""
    name = re.sub(r"^(?:\d[.)]|và|giao) ", "", name.lstrip(f"{_EDGE})"), flags=re.I)
    name = name.rstrip(f"{_EDGE}(")
    if name.count("(") != name.count(")"):
        name = name.strip("()")
    return " ".join(name.split())


def _is_lead(role: str) -> bool:
    return role.lower().startswith("ch")


def _stated_lead(parts: list[str], groups: list[list[str]]) -> str:
    """Return the body that the cell names as the lead, or "" if that is unclear.

    `parts` alternates between text and roles. `groups` holds the names in each of those texts.
    """
    roles = parts[1::2]
    leads = [index for index, role in enumerate(roles) if _is_lead(role)]
    if not roles:
        candidates = _names(parts[0].partition(";")[0])
    elif not leads:  # `A phối hợp với B`, but not `A (phối hợp), B`
        candidates = [] if parts[2].lstrip(" ").startswith(tuple("),;\n")) else groups[0]
    elif len(leads) > 1:
        candidates = []
    else:  # `Chủ trì: A` or `A chủ trì`
        index = leads[0]
        is_label = not groups[0] or parts[2 * index + 2].startswith(":")
        candidates = groups[index + 1] if is_label else groups[index]
    return candidates[0] if len(candidates) == 1 else ""


def _ask(row: Row, names: list[str]) -> str:
    """Ask the clerk which of the bodies leads. Return the choice, or "" if there is none."""
    offered = {fingerprint_of(name): name for name in names}
    choices = (
        *(literal_choice(*entry) for entry in offered.items()),
        Choice(KEEP, "office.answer.one_body"),
    )
    subject = fingerprint_of(names)
    answer = row.ask_once(subject, "lead", "body", choices)
    if subject not in row.findings.asked_once["lead"]:  # too many questions for one page
        row.report("office.import.several_names", "body", value=row.written("body"))
    return offered.get(answer, "")
