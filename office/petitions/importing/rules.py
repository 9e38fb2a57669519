"""Levels, statuses, rounds and places as offices write them."""

import re
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from office.kit.tables.words import first_said, numeral, says, spoken
from office.petitions.rules import Level, Result, State

LONG_AGO = timedelta(days=180)  # about the time from one regular session to the next

_LEVELS = {
    Level.CENTRAL: "trung ương|tw|tư|t ư|t w|quốc hội|đbqh|chính phủ|bộ|central",
    Level.COUNCIL: "hđnd|hội đồng nhân dân|council",
    Level.DISTRICT: "huyện|thị xã|quận|district",
    Level.COMMUNE: "xã|phường|đặc khu|thị trấn|cơ sở|commune",
    Level.PROVINCE: "tỉnh|thành phố|tp|sở|province",
    Level.OTHER: "khác|đảng|doanh nghiệp|other",
}
# Tried in order. "Đã giải quyết một phần" is not resolved, and "đã trả lời" says no result at all.
_STATUSES: dict[str, str] = {
    Result.NOT_RESOLVED: "^(chưa|không) (được |thể |có cơ sở |có nguồn lực )?"
    "(xem xét )?(giải quyết|thực hiện)(?! (xong|dứt điểm))|^not resolved",
    Result.IN_PROGRESS: "^(đã và )?đang (được |tiếp tục |xem xét |chỉ đạo )*"
    "(giải quyết|thực hiện|xử lý|triển khai|xem xét|nghiên cứu|rà soát|kiểm tra|xác minh|khảo sát"
    "|thi công|khắc phục|phối hợp|chỉ đạo)(?! trả lời)|^đã .*một phần"
    "|^chưa (giải quyết )?(xong|dứt điểm)"
    "|^chưa hoàn thành|^tiếp tục giải quyết|^being resolved",
    Result.RESOLVED: "^(đã (được )?(giải quyết|hoàn thành|xong"
    "|(thực hiện|xử lý|khắc phục|sửa chữa|thi công) xong)"
    "|giải quyết xong|hoàn thành|xong|resolved)",
    Result.EXPLAINED: "^(đã (được )?)?(trả lời )?(giải trình|(cung cấp )?thông tin)|^explained",
    Result.PLANNED: "^(sẽ|(đã )?tiếp thu|ghi nhận|(đã )?có (lộ trình|kế hoạch)|will be)",
    State.RETURNED: "^(trả lại|chưa đáp ứng|returned)",
    State.ANSWERED: "^(đã (được |có )?(văn bản )?trả lời|chờ đánh giá|đã đánh giá|answered)",
    State.RECEIVED: "^(mới|(đã )?(tiếp )?nhận|(chờ|chưa) (phân loại|xử lý)|chưa chuyển|received)",
    State.CLASSIFIED: "^(đã phân loại|chờ chuyển|classified)",
    State.SENT: "^((đã )?(chuyển|gửi|giao)|(đang )?(chờ|chưa)( có)? trả lời|quá hạn|sent)",
}
_ROUND = "((trước và sau|trước sau|trước|sau) )?kỳ họp( \\w+){0,4}? (thứ|lần thứ|số)|kỳ( họp)?"
_KIND = re.compile(r"^(cử tri |nhân dân )?(xã|phường|thị trấn|đặc khu|xa|phuong|thi tran|tt|x|p) ")
_SPEAKERS = re.compile(
    r"\W*(?:\d+\W+)?Cử tri [^.:;]{0,40}?\b(?<!thị )(xã|phường|thị trấn|đặc khu) "
)


def level_of(written: str) -> str:
    """Return the level that is named first: "UBND huyện, thành phố" is a district's."""
    found = [(it.start(), key) for key, words in _LEVELS.items() if (it := says(words, written))]
    return min(found)[1] if found else ""


def status_of(written: str) -> str:
    """Return the result that a text begins with, or else the state; nothing if it has neither."""
    return first_said(_STATUSES, written) or ""


def standing(values: Mapping[str, Any]) -> tuple[State, str]:
    """Return a row's state and result. Its days and its answer count where no word says more."""
    said = [values["result"], values["state"]]
    if result := next((it for it in said if it in tuple(Result)), ""):
        return State.EVALUATED, result
    if State.RETURNED in said:
        return State.RETURNED, ""
    if State.ANSWERED in said or values["answer"] or values["answered_on"]:
        return State.ANSWERED, ""
    if State.SENT in said or values["sent_on"]:
        return State.SENT, ""
    classified = State.RECEIVED not in said and values["level"] and values["body"]
    return State.CLASSIFIED if classified else State.RECEIVED, ""


def is_old(state: State, values: Mapping[str, Any], today: date) -> bool:
    """Whether a row left the office, and nothing has been due or done for half a year."""
    days = filter(None, (values[it] for it in ("received", "sent_on", "due", "answered_on")))
    return state not in (State.RECEIVED, State.CLASSIFIED) and max(days) < today - LONG_AGO


def session_in(written: str) -> int | None:
    """Return the number of "Kỳ họp thứ chín"."""
    found = says(_ROUND, written)
    return numeral(spoken(written)[found.end() :]) if found else None


def round_in(title: str) -> str:
    """Return the round that a table's title names, as meetings call it."""
    side, number = says("(trước và sau|trước|sau)(?= kỳ)", title), session_in(title)
    return f"{side[0].capitalize() if side else ''} Kỳ họp thứ {number}".strip() if number else ""


def round_of(session: str, batch: str) -> str:
    """Make one round of two columns, such as "3" and "Trước kỳ họp"."""
    session = f"Kỳ họp thứ {session}" if session.isdecimal() else session
    side = says("^(trước và sau|trước|sau)(?=( kỳ họp)?$)", batch)
    if session and side and not says("trước|sau", session):
        return f"{side[0].capitalize()} {session}"
    return session or batch


def bare_place(written: str) -> str:
    """Return what "Cử tri xã Ưu Lộc" and "Ưu Lộc" have in common."""
    return _KIND.sub("", spoken(written))


def place_in(text: str) -> str:
    """Return the place of a text that begins "Cử tri xã Ưu Lộc đề nghị"."""
    found = _SPEAKERS.match(text)
    if not found:
        return ""
    name = []
    for word in text[found.end() :].split()[:5]:
        if word[0].isupper():
            name.append(word.rstrip(",.:;"))
        if not word[0].isupper() or word[-1] in ",.:;":
            break
    return " ".join((found[1], *name)) if name else ""
