"""What a person might plausibly type, tick and choose in a form, judging by its markup alone."""

import random
import re
from collections import Counter
from collections.abc import Set
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import groupby

from lxml.html import HtmlElement

from tests.simulation.marks import ANSWER_FIELDS, name_mark, senders_of, text_mark
from tests.support.form_walk import Form, Values

# Few, so that matters resemble each other and get merged.
SENTENCES = (
    "Đề nghị sửa cầu treo thôn 5 bị mục ván, người dân đi lại nguy hiểm",
    "Đề nghị cấp đủ thuốc bảo hiểm y tế cho trạm y tế xã",
    "Giao Sở Tài chính rà soát vốn đầu tư công, báo cáo trong quý II",
    "Nghị quyết quy định mức hỗ trợ học phí cho học sinh vùng cao",
)
BODIES = ("Sở Y tế", "Sở Tài chính", "Sở Xây dựng", "Ban Pháp chế", "Ban Kinh tế - Ngân sách")
BODY = re.compile(
    r"body|lead|helping|recipient|addressee|respondent|issuer|sender|drafter|submitter"
)
PERSON = re.compile(r"^(name|signer|author|chair|person|handler|presenter|proposer|stranger)$")
PAST = re.compile(r"received|dated|arrived|_on$|first_day|born|election|^from$")
FUTURE = re.compile(r"due|until|closes|ends|expires|last_day|_by$|deadline|effective|resume")
ANSWERING = re.compile(r"/(answers?|evaluate|review|cases?)\b")
LATE = re.compile(r"ends|until|^to$")


@dataclass
class Typist:
    """Fills in one step's forms. `eagerness` is the share of optional fields that get a value."""

    chance: random.Random
    step: int
    today: date
    codes: list[str]  # of citizens' receipts
    chosen: Counter[str]  # how often each option of this route was taken before
    eagerness: float
    senders: Set[str] = frozenset()  # the name marks that an answer may quote

    def fill(self, form: Form) -> Values:
        """Return the values of all controls but the hidden ones, files and buttons."""
        values: Values = {}
        for name, group in groupby(sorted(_visible(form), key=_name), _name):
            controls = list(group)
            ticks = [one for one in controls if one.get("type") in ("checkbox", "radio")]
            fields = [one for one in controls if one not in ticks]
            values[name] = [*self._tick(ticks), *map(self._enter, fields)]
        return values

    def complete(self, form: Form) -> Values:
        """Return the same controls' present values, with the empty required ones filled in."""
        filled, kept = self.fill(form), self.keep(form)
        required = {_name(one) for one in _visible(form) if _is_required(one)}
        return kept | {name: filled[name] for name in required if not any(kept[name])}

    def keep(self, form: Form) -> Values:
        """Return the values that the same controls have now."""
        shown = form.values()
        return {_name(one): shown[_name(one)] for one in _visible(form)}

    def _choose(self, control: HtmlElement, options: list[str]) -> str:
        """Return one of a field's options, preferring those that were not taken yet."""
        keys = [f"{_name(control)}={option}" for option in options]
        (key,) = self.chance.choices(keys, [1 / (1 + self.chosen[key]) ** 2 for key in keys])
        self.chosen[key] += 1
        return options[keys.index(key)]

    def _wants(self, control: HtmlElement, *, is_filled: bool) -> bool:
        if control.get("aria-invalid") == "true":
            return True
        if is_filled:
            return self.chance.random() < min(self.eagerness, 1 - self.eagerness) / 2
        return _is_required(control) or self.chance.random() < self.eagerness

    def _tick(self, boxes: list[HtmlElement]) -> list[str]:
        ticked = [one for one in boxes if "checked" in one.attrib or _is_required(one)]
        if boxes and boxes[0].get("type") == "radio":
            ticked = [one for one in boxes if "checked" in one.attrib]
            if not ticked or self.chance.random() < min(2 * self.eagerness, 0.7):
                options = {one.get("value", "on"): one for one in boxes}
                ticked = [options[self._choose(boxes[0], list(options))]]
        elif boxes and (self._wants(boxes[0], is_filled=False) or (boxes[1:] and not ticked)):
            changed = self.chance.sample(boxes, min(len(boxes), self.chance.randint(1, 3)))
            keeps = [one for one in ticked if one not in changed or _is_required(one)]
            ticked = keeps + [one for one in changed if one not in ticked]
        return [one.get("value", "on") for one in ticked]

    def _enter(self, control: HtmlElement) -> str:
        if control.tag == "select":
            offered = [value for value in control.value_options if value]
            shown = next(iter(control.value), "") if control.multiple else control.value or ""
            wanted = offered and self._wants(control, is_filled=bool(shown))
            return self._choose(control, offered) if wanted else shown
        shown = (control.text or "") if control.tag == "textarea" else control.get("value", "")
        if "readonly" in control.attrib or not self._wants(control, is_filled=bool(shown.strip())):
            return shown
        if control.get("aria-invalid") == "true" and shown:
            return self._correct(control, shown)
        return self._text_for(control)

    def _correct(self, control: HtmlElement, refused: str) -> str:
        """Return another value for a field, going by the message beside it."""
        told = control.xpath("string(//*[@id=$id])", id=control.get("aria-describedby", ""))
        if bounds := re.search(r"từ (\d+) đến (\d+)", told):
            return bounds[1] if refused.isdecimal() else refused[: int(bounds[2])]
        if example := re.search(r"(?:Hãy ghi|như)(?: như)?:? (.+?)(?: hoặc |\.$)", told.strip()):
            return example[1]
        if longest := re.search(r"nhiều nhất (\d+)", told):
            return str(self.today.year if longest[1] == "4" else self.step)
        others = [
            self._text_for(control),
            format(self.today, "%d/%m/%Y") if "/" in refused else "7",
        ]
        return self.chance.choice(others if _is_required(control) else [*others, "", ""])

    def _text_for(self, control: HtmlElement) -> str:
        name, hint = _name(control), control.get("placeholder") or control.get("value", "")
        kind = control.get("inputmode", "text").replace("text", "") or control.get("type", "text")
        listed = control.xpath("//datalist[@id=$id]/option/@value", id=control.get("list", ""))
        if listed:
            return str(self.chance.choice(listed[:12]))
        if re.search(r"dd/mm|^\d+/\d+/\d{4}$", hint) or kind == "date":
            return format(self._day(name), "%Y-%m-%d" if kind == "date" else "%d/%m/%Y")
        if re.fullmatch(r"\d+[:h]\d\d|hh:mm", hint) or kind == "time":
            return "16:00" if LATE.search(name) else "08:00"
        if kind == "email" or re.search("mail|^contact$", name):
            return f"{text_mark(self.step)}.{self.chance.randrange(100)}@example.test"
        if kind == "tel" or "phone" in name:
            return f"09{self.chance.randrange(10**8):08}"
        if name == "code" and self.codes:
            return self.chance.choice(self.codes[-8:])
        if kind in ("number", "numeric", "decimal"):
            return str(self._number(control))
        if name == "round":  # many rows share it, so it is nobody's own words
            return f"Sau kỳ họp thứ {self.chance.randint(3, 5)}"
        if "notation" in name:
            return f"{self.chance.randint(1, 900)}/{self.today.year}/NQ-HĐND"
        if control.tag == "input" and BODY.search(name):
            return self.chance.choice(BODIES)
        if PERSON.search(name):
            return f"Lê {name_mark(self.step).title()}"
        if re.fullmatch(r"[\d/–-]+", hint):
            return hint
        if re.search("code|number|login", name):
            return f"{'a' * (name == 'login')}{self.chance.randint(100, 9999)}"
        sentence = self.chance.choice(SENTENCES)
        sentence = sentence + self._mention(control) if control.tag == "textarea" else sentence[:32]
        return f"{sentence} {text_mark(self.step)}"

    def _mention(self, control: HtmlElement) -> str:
        """Sometimes name, in an answer or a remark, a sender whose words are on the page."""
        action = control.xpath("string(ancestor::form/@action)")
        if _name(control) not in ANSWER_FIELDS or not ANSWERING.search(action):
            return ""
        names = sorted(senders_of(control.xpath("string(//main)")) & self.senders)
        if not names or self.chance.random() < 0.5:
            return ""
        return f", theo ông Lê {self.chance.choice(names).title()},"

    def _day(self, name: str) -> date:
        past, future = -self.chance.randint(0, 3), self.chance.randint(10, 40)
        if PAST.search(name) or FUTURE.search(name):
            return self.today + timedelta(days=past if PAST.search(name) else future)
        return self.today + timedelta(days=self.chance.choice((0, 0, past, 3, 9)))

    def _number(self, control: HtmlElement) -> int:
        if "year" in _name(control):
            return self.today.year
        least = int(float(control.get("min") or 1))
        return self.chance.randint(least, min(int(float(control.get("max") or 99)), least + 4))


def _visible(form: Form) -> list[HtmlElement]:
    named = (one for one in form.controls if one.get("name") and one.tag != "button")
    typed = (one for one in named if one.get("type") not in ("hidden", "file"))
    # A field that no person can reach is a trap for robots.
    return [one for one in typed if one.get("tabindex") != "-1"]


def _name(control: HtmlElement) -> str:
    return control.get("name")


def _is_required(control: HtmlElement) -> bool:
    return "required" in control.attrib or control.get("aria-required") == "true"
