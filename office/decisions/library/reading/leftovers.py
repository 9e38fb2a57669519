"""Finds the words that the parser left unexplained in a sentence about legal force.

Such leftover words may limit what the sentence does, so a clerk must read them. To mark words is to
count them as explained. A day, a place or a verb is marked only if the dates and relations that
were read have it.
"""

import re
from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from office.decisions.library.reading import provisions, timings
from office.decisions.library.reading.citations import Citation, find_citations
from office.decisions.library.reading.cited_titles import CitedTitle
from office.decisions.library.reading.dates import THIS_ACT
from office.decisions.library.reading.issuers import PROVINCES
from office.decisions.library.reading.part_dates import Statement
from office.decisions.library.reading.parts import DatedSubject, spell_out
from office.decisions.library.reading.places import DIVISIONS, PLACES, places_in
from office.decisions.library.reading.relations import ProposedRelation
from office.decisions.library.reading.sentences import Sentence
from office.decisions.library.reading.spelled import NUMBER
from office.decisions.library.reading.timings import Days, first_day, last_day, prepare
from office.decisions.record.resolutions.text.fragments import BASIS
from office.kit.word_coverage import WordCoverage
from office.sessions.documents.compare.quotations import blank_quotations


def _compile(pattern: str) -> re.Pattern[str]:
    return re.compile(pattern, re.IGNORECASE)


_CAPITAL = "".join(letter for letter in map(chr, range(0x1F00)) if letter.isupper())
_NAME = rf"(?!quy |về |kh[óo]|kỳ |ngày )(?-i:[{_CAPITAL}])\w*"
_TERRITORY = (
    r"(?:tỉnh|thành phố|tp\.?|huyện|quận|thị xã|thị trấn|xã|phường|đặc khu)"
    rf"(?: (?:{'|'.join(PROVINCES)}|{_NAME}(?:[ –-]{{1,3}}{_NAME}){{1,3}}|\d\d?)\b)?"
)
_BODY = (
    rf"(?:(?:thường trực |chủ tịch )?(?:hội đồng nhân dân|hđnd|(?:ủy|uỷ) ban nhân dân|ubnd)"
    rf"(?: {_TERRITORY})?|(?:(?:ủy|uỷ) ban thường vụ )?quốc hội"
    r"(?: nước cộng h\w+ xã hội chủ nghĩa việt nam)?|(?:thủ tướng )?chính phủ)"
)
_SESSION = (
    r"(?:kh(?:óa|oá) (?:[IVXL]+|\d+)\b|nhiệm kỳ \d{4} ?[-–] ?\d{4}"
    r"|(?:tại )?\(?kỳ họp(?: (?:chuyên đề|bất thường|thường lệ|(?:giữa|cuối) năm(?: \d{4})?"
    rf"|(?:lần )?thứ {NUMBER}))+\)?)"
)
_RENAMED = rf"\(nay (?:là )?{_TERRITORY}\)"
_DATE = (
    rf"(?:(?:ngày:? ?)?(?:m[ồù]ng )?[.…]*{NUMBER}[.…]*(?:,? ?tháng ?| ?[/.–-] ?)"
    rf"[.…]*{NUMBER}[.…]*(?:,? ?năm ?| ?[/.,–-] ?){NUMBER})"
)
_SIGNING = rf"(?:thông qua|k[ýí](?: ban hành| chứng thực)?|ban hành)\b(?: {_DATE})?"
_POINT = (
    rf"(?:(?:0+ ?(?:giờ|h)[0 ]*(?:phút)?,? )?{_DATE}|{timings.OWN_START_WORDS}"
    rf"|(?:ngày|khi|thời điểm) (?:{THIS_ACT} |nghị quyết )?(?:được )?"
    rf"(?:{_BODY}(?:[ ,–-]+{_SESSION})*,? )?(?:biểu quyết )?{_SIGNING}|cùng ngày"
    r"|(?:(?:tháng \d\d?|quý [IV\d]+)(?:,? năm | ?/ ?)|năm (?:ngân sách )?)\d{4})"
)
_TIME = _compile(
    r"\b(?:(?:kể|bắt đầu|tính|ngay) ){0,4}"
    r"(?:(?P<until>(?:cho |kéo dài )?(?:đến|tới)(?: hết)? |(?<=\d )[-–] )|(?:từ|vào):? |cùng )?"
    rf"(?P<day>(?:sau {NUMBER}(?: \({NUMBER}\))? (?:ngày|tháng|năm),?(?: kể| tính)? từ )?"
    rf"(?:sau )?{_POINT})(?: trở đi)?"
)
_ISSUE = _compile(  # what a citation says of the act before its title
    rf"(?:[ ,|–-]*(?:(?:ban hành )?{_DATE}|năm \d{{4}}|(?:của|do) {_BODY}|{_SESSION}|{_RENAMED}"
    rf"|(?<=\| ){_BODY}|ban hành(?= ?(?:[,.;|]|$))))*[ ,:|]*"
)
_ENACTED = _compile(
    rf"{_BODY}|{_SESSION}|{_RENAMED}|(?:biểu quyết )?thông qua(?:,? {_SESSION})?,?(?: vào)? {_DATE}"
    rf"|(?<!từ ){_DATE}(?=,? thông qua)"
)
_ACTS = r"(?:nghị quyết|quyết định|văn bản(?: quy phạm pháp luật)?|(?:bộ )?luật)"
_ANNEX = r"(?:phụ lục|phụ biểu|danh mục|danh sách)"
_LISTING = _compile(
    rf"\b(?:đối với )?(?:các |\d+ (?:\({NUMBER}\) )?)?{_ACTS}(?: này)?"
    rf"|(?:có |theo |nêu tại )?{_ANNEX}(?: chi tiết)? (?:ban hành )?(?:kèm theo|đính kèm)"
    rf"|^{_ANNEX}$"
)
_BEFORE_PLACE = r"(?:(?:ngoại trừ|trừ|riêng|đối với|từ),? (?:trường hợp |các |quy định |tại )*)?"
_PLACE = _compile(
    rf"{_BEFORE_PLACE}(?P<place>(?:{PLACES.pattern})(?: điều này)?|(?:điều|khoản|điểm) này"
    rf"|{DIVISIONS.pattern})"
)
_AFTER_ARTICLE = _compile(r"(?:điều|mục) \w+,? (?:của |thuộc )?$")  # "Điều 3 Chương II"
_SOME = _compile(
    r"một phần(?= (?:của )?(?:các |\d+ )?(?:nghị|quyết|văn|luật))"
    r"|một số(?: (?:điều|khoản|điểm|nội dung|quy định)\b,?)*"
)
_ATTACHED = _compile(
    r"\b(?:bản )?(?P<title>quy (?:định|chế)\b(?! tại)(?:(?!điều \d|quy định kèm)[^;“])*?)"
    r",? (?:được )?(?:ban hành kèm|kèm|ban hành) theo $"
)
_TOPIC = _compile(r"(?:các )?(?:quy định|nội dung|mức|chính sách|chế độ|(?:biểu )?mẫu) ")
_OWN_SUBJECT = _compile(
    r"\b(?:riêng )?(?:mức|chính sách|chế độ)(?: thu| chi| phí| giá| hỗ trợ)?(?= (?:quy định )?tại )"
    r"|(?:quy định|nội dung|điều|khoản) (?:khác|còn lại)"
)
_REWORDING = _compile(
    r"\b(?:(?:vào )?(?:sau|trước) (?:điều|khoản|điểm) \w+(?: điều \w+)?|(?:một số )?(?:cụm )?từ"
    r"|thay(?: thế)?|(?:bãi )?bỏ|(?:tiết|mục) \d[\d.]*\b|thành|bằng|vào(?: cuối)?|trước|tên"
    r"|(?:điều|khoản|điểm|biểu mẫu|phụ lục)(?! (?-i:[IVX\d])| kiện))\b"
)
_HISTORY = _compile(
    r"(?:đã )?được sửa đổi(?:, bổ sung)?(?: một số điều)? (?:theo|bởi|tại) (?:các )?"
)
_AFTER_TITLE = _compile(
    rf"\||\bnhư sau\b|\bcụ thể\b(?=:| như|$)|\bdo {_BODY}|{_HISTORY.pattern}"
    rf"|(?:[,;.]| và) {THIS_ACT}|\bthời (?:gian|hạn) (?:ng[ưừ]ng|tạm|đình chỉ)"
    r"|(?:ngoại )?trừ (?=(?:các |quy định |tại )*(?:điều|khoản|điểm|chương) )"
)
_BEFORE_NEXT = _compile(
    rf"(?:[ ,;.:/(]|\b(?:và|đồng thời|sẽ|đều|các|toàn bộ|{provisions.VERB})\b){{0,12}}$"
)
# These say nothing by themselves, so a run of words that has no others is not left over.
_JOINING = _compile(
    r"\b(?:có hiệu lực|hiệu lực|thi hành|thực hiện|áp dụng|pháp luật|thời (?:gian|điểm|hạn)"
    r"|toàn (?:bộ|phần|văn)|nội dung|quy định|quy chế|điều khoản|ban hành|kèm theo|thông qua"
    r"|như sau|sau đây|dưới đây|cụ thể|(?:bao )?gồm|có tên|đồng thời|chính thức|bắt đầu|thống nhất"
    r"|nhất trí|đồng ý|và|của|do|tại|trong|thuộc|các|những|được|đã|bị|sẽ|thì|đều|cho|việc|về|nay"
    r"|này|sau|chỉ|là|số)\b|[\W_]"
)


class Findings(NamedTuple):
    """What was read from a sentence, or from the items that it leads in to."""

    statements: Sequence[Statement]
    relations: Sequence[ProposedRelation]


class Context(NamedTuple):
    """What the rest of an act says that its sentences rely on."""

    days: Days
    issuer: str
    titles: Mapping[str, str]  # of the acts among its bases, by number


def titles_in_bases(paragraphs: Sequence[str]) -> dict[str, str]:
    """Return the title of each act that opens a "Căn cứ", by its number."""
    titles = {}
    for text in paragraphs:
        for cited in find_citations(text)[:1] if BASIS.match(text) else ():
            if text[: cited.start].strip().lower() == "căn cứ":
                titles[cited.number] = text[_after_issue(text, cited) :].rstrip(" ;,.")
    return titles


def find_leftover(
    sentence: Sentence, findings: Findings, context: Context
) -> tuple[list[str], list[CitedTitle]]:
    """Return the words that nothing accounts for, and those that may be titles of cited acts."""
    return _Parser(sentence, findings, context).parse()


class _Parser:
    def __init__(self, sentence: Sentence, findings: Findings, context: Context) -> None:
        self._sentence, self._context = sentence, context
        self._statements, self._relations = findings
        self._coverage = WordCoverage(sentence.text)
        self._text = blank_quotations(self._coverage.text)
        cited = {citation.start: citation for citation in find_citations(sentence.bare)}
        by_start = {
            relation.citation.start: relation
            for relation in self._relations
            if _is_cited(relation.citation, cited)
        }
        # The relations to acts that the sentence cites itself.
        self._targets = [by_start[start] for start in sorted(by_start)]
        self._kinds = {relation.kind for relation in self._relations}

    def parse(self) -> tuple[list[str], list[CitedTitle]]:
        self._coverage.take_quotations()
        predicates = [*self._times(), *self._verbs(provisions.PASSIVE)]
        for match in (*predicates, *self._verbs(provisions.VERB_RUN), *self._places()):
            self._coverage.mark(*match.span())
        titles = self._read_citations([match.start() for match in predicates])
        self._mark_matches(_ENACTED, _LISTING)
        if self._statements:
            self._read_own_subjects()
        if "amends" in self._kinds:
            self._mark_matches(_REWORDING)
        if any(relation.part or relation.kind == "amends" for relation in self._relations):
            self._mark_matches(_SOME)
        return [run for run in self._coverage.leftover if _JOINING.sub("", run)], titles

    def _mark_matches(self, *patterns: re.Pattern[str]) -> None:
        for pattern in patterns:
            for match in pattern.finditer(self._text):
                self._coverage.mark(*match.span())

    def _times(self) -> list[re.Match[str]]:
        """Return the phrases of time whose days agree with what was read."""
        days = self._context.days
        stated = [statement.timing for statement in self._statements]
        ends = {timing.ends for timing in stated} | {relation.until for relation in self._relations}
        starts = {timing.starts for timing in stated} | {
            relation.day or days.effective for relation in self._relations
        }
        for timing in stated:  # "hết hiệu lực từ" names the day after the last
            if timing.ends and not timing.has_start and timing.ends < date.max:
                starts |= {timing.ends, timing.ends + date.resolution}

        def is_read(time: re.Match[str]) -> bool:
            words = prepare(re.sub(r"\([\w ]+\) ", "", time["day"]))
            if time["until"]:
                return last_day(words) in ends - {None}
            if time[0] == time["day"] and words.lower().startswith(("tháng", "quý", "năm")):
                return False  # "trong năm 2025" is no first day
            if words == timings.OWN_START and any(not relation.day for relation in self._relations):
                return True
            return first_day(words, days)[0] in starts - {None}

        times = list(filter(is_read, _TIME.finditer(self._text)))
        pauses = {
            (relation.day or days.effective, relation.until)
            for relation in self._relations
            if relation.until
        }
        times += [
            length
            for length in timings.LENGTH.finditer(self._text)
            if any(first and timings.end_of(length, first) == last for first, last in pauses)
        ]
        if not any(target.day or target.until for target in self._targets):
            return times
        return list(filter(self._is_for_all, times))

    def _is_for_all(self, time: re.Match[str]) -> bool:
        """Return whether a time stands where it applies to all acts of the sentence.

        The reader gives all acts of a sentence one time, which "A từ …; bãi bỏ B" does not mean.
        """
        first, last = self._targets[0].citation, self._targets[-1].citation
        if time.start() < first.start:
            return True
        return time.start() > last.start and ";" not in self._text[first.end : last.start]

    def _verbs(self, pattern: re.Pattern[str]) -> list[re.Match[str]]:
        """Return the verbs whose kind of relation was read."""

        def is_read(verb: re.Match[str]) -> bool:
            return provisions.kind_of(verb["verbs"] or verb[0]) in self._kinds

        return list(filter(is_read, pattern.finditer(self._text)))

    def _places(self) -> list[re.Match[str]]:
        """Return the mentions of places that the dates and relations cover."""
        parts: list[ProposedRelation | DatedSubject] = [*self._relations]
        parts += [statement.subject for statement in self._statements]
        read = {place for part in parts for place in part.places}
        names = " ".join(part.part for part in parts).lower()

        def is_read(match: re.Match[str]) -> bool:
            if re.match(r"(?:ngoại )?trừ", match[0], re.IGNORECASE):
                # The reader of the act's own dates looks for the excepted part's date.
                return bool(self._statements) or match[0].lower() in names
            if places := places_in(spell_out(match["place"], self._sentence.place)):
                return set(places) <= read or match["place"].lower() in names
            if match["place"].lower() in names:
                return True
            if read and "phụ lục" in match["place"].lower():  # it numbers its articles anew
                return False
            is_address = read and _AFTER_ARTICLE.search(self._text, 0, match.start())
            return bool(is_address) or self._kinds == {"amends"}

        return list(filter(is_read, _PLACE.finditer(self._text)))

    def _read_own_subjects(self) -> None:
        """Mark the subjects and verbs of the statements about the act's own dates."""
        self._mark_matches(_OWN_SUBJECT)
        for _, subject, timing in self._statements:
            self._mark_matches(_compile(re.escape(timing.verb)))
            # A rule that was applied before the act began is in force with it, whatever it is.
            if subject.kind == "topic" and not timing.binding and _TOPIC.match(subject.part):
                self._mark_matches(_compile(re.escape(subject.part)))

    def _read_citations(self, predicates: Sequence[int]) -> list[CitedTitle]:
        """Mark each act that a relation is about, with its part, and return possible titles."""
        titles: list[CitedTitle] = []
        starts, position = [], 0
        for relation in self._targets:
            starts.append(max(position, relation.citation.start - relation.part_length))
            titles += self._read_part(relation, starts[-1])
            position = relation.citation.end
        for relation, end in zip(self._targets, [*starts, len(self._text)][1:], strict=True):
            titles += self._read_title(relation.citation, end, predicates)
        for history in _HISTORY.finditer(self._text):
            self._read_history(history)
        return titles

    def _read_part(self, relation: ProposedRelation, start: int) -> list[CitedTitle]:
        """Mark the words before a citation that name a part, and return a title among them.

        An attached regulation has the title of its act.
        """
        end = relation.citation.start
        at = self._coverage.text.find(relation.part, start, end)
        # A part that is named by its subject is stored and shown in these very words.
        if at >= 0 and not relation.places and _TOPIC.match(relation.part):
            self._coverage.mark(at, at + len(relation.part))
        if not (attached := _ATTACHED.search(self._text, start, end)):
            return []
        self._coverage.mark(*attached.span())
        words = attached["title"]
        has_title = _JOINING.sub("", DIVISIONS.sub("", words))
        return [self._title(relation.citation, words, is_enclosed=True)] if has_title else []

    def _read_title(self, cited: Citation, end: int, predicates: Sequence[int]) -> list[CitedTitle]:
        """Mark a citation with its date and issuer, and return the title that may follow."""
        text = self._text
        start = _after_issue(text, cited)
        self._coverage.mark(cited.start, start)
        after = _AFTER_TITLE.search(text, start)
        ends = [end, *(at for at in predicates if at >= start), after.start() if after else end]
        end = max(start, min(ends))
        words = _BEFORE_NEXT.sub("", text[start:end], count=1)
        if not re.search(r"[^\W_]", re.sub(r"^(?:về việc|về|v/v) (?=\W)", "", words)):
            return []
        self._coverage.mark(start, start + len(words))
        is_row = text.startswith("|", end) or (self._sentence.annex and not cited.start)
        following = " ".join(text[end:].split()[:3]).rstrip(".;,") if end in predicates else ""
        words = self._coverage.text[start : start + len(words)]
        return [self._title(cited, words, following, is_enclosed=bool(is_row))]

    def _title(
        self, cited: Citation, words: str, following: str = "", *, is_enclosed: bool
    ) -> CitedTitle:
        """Return `words` as the possible title of a cited act, with what is needed to verify it."""
        territory = (cited.issuer or self._context.issuer).partition("nhân dân ")[2]
        in_bases = self._context.titles.get(cited.number, "")
        return CitedTitle(cited, words, territory, following, is_enclosed, in_bases)

    def _read_history(self, history: re.Match[str]) -> None:
        """Mark "đã được sửa đổi theo A và B", which only says which text is meant."""
        position = history.end()
        for cited in find_citations(self._text):
            if cited.start >= position and self._text[position : cited.start] in ("", "và "):
                position = _after_issue(self._text, cited)
                self._coverage.mark(history.start(), position)


def _is_cited(citation: Citation, cited: Mapping[int, Citation]) -> bool:
    """Return whether a citation stands in this sentence itself.

    An item of an amending list has the citation of the sentence above it.
    """
    found = cited.get(citation.start)
    return found is not None and (found.end, found.number) == (citation.end, citation.number)


def _after_issue(text: str, citation: Citation) -> int:
    """Return the position after the date, issuer and session that follow a citation."""
    issue = _ISSUE.match(text, citation.end)
    return issue.end() if issue else citation.end
