"""Made-up words for the made-up council's first speeches. Nobody said them, as the page tells."""

from itertools import accumulate, pairwise

from sqlalchemy import Connection

from db.engine import write
from hub.web.users import Site
from nghitruong.demo.office.speech_sound import file_for, sound_named
from office.decisions.record.loader import account_in
from office.decisions.record.transcripts import storage
from office.decisions.record.transcripts.queries import Word
from office.decisions.record.transcripts.rules import in_passages
from office.decisions.record.transcripts.speeches import Speech, speeches_of
from office.decisions.record.transcripts.tables import Origin
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import SessionArgs

# `~` marks a word as unsure, `+` as corrected. Two mistakes recur, to be corrected everywhere.
TEXTS = (
    "Thưa Chủ tọa, thưa các vị đại biểu. Tôi đồng ý với mức hỗ trợ trong dự thảo, nhưng khoản 2 "
    "Điều 3 làm khó người dân. Ở xã +Phong +Hải +Đông có 146 hộ thuê đất trồng lúa, gần như không "
    "nhà nào có hợp đồng bằng văn bản. Bà con nói thế này: hộ thuê miệng thì xã xác nhận kiểu gì, "
    "có ~giấy ~tờ gì đâu. Đợt lũ năm ngoái, 38 hộ mất trắng mà không có tên trong danh sách hỗ trợ "
    "của xã. Tôi đề nghị quy định rõ: người cùng thôn làm chứng, ~trưởng ~thông ký, xã xác nhận "
    "theo diện tích thực tế gieo trồng. Nếu chờ hợp đồng công chứng thì hết vụ vẫn chưa có tiền "
    "mua giống. Xin hết.",
    "Kính thưa Chủ tọa. Báo cáo nêu tỷ lệ ~dải ~ngân vốn đầu tư công còn thấp, nhưng chưa chỉ ra "
    "dự án nào chậm và chậm vì đâu. Tôi đề nghị Ủy ban nhân dân tỉnh gửi đại biểu danh sách từng "
    "dự án, kèm thời hạn bàn giao mặt bằng. ~Dải ~ngân chậm thì đường giao thông còn dở dang, và "
    "trưởng ~thông không biết trả lời bà con thế nào. Xin cảm ơn.",
    "Thưa các vị đại biểu. Cử tri phản ánh trạm y tế xã thiếu thuốc huyết áp và ~tiểu ~đường từ "
    "đầu quý III đến nay. Người cao tuổi phải đi hơn hai mươi cây số mới lĩnh được thuốc. Đề nghị "
    "Sở Y tế cho biết khi nào đấu thầu xong và khi nào dải ngân. Trưởng thông đã lập danh sách "
    "người cần thuốc.",
)


def add_demo_texts(site: Site) -> None:
    with write(site.office) as connection:
        enqueue(connection, MAKE_UP, SessionArgs(site.sessions.current() or 1))


def _make_up(job: Job[SessionArgs]) -> None:
    speeches = speeches_of(account_in(job.settings, job.office, job.args.session)).values()
    with write(job.office) as connection:
        for speech, text in zip(speeches, TEXTS, strict=False):
            add_made_up_text(connection, speech, text)


def add_made_up_text(connection: Connection, speech: Speech, text: str) -> None:
    """Store a text, timed to the synthetic voice that reads it."""
    marked = text.split()
    plain = [word.lstrip("~+") for word in marked]
    name = file_for(" ".join(plain)).stem
    sound = sound_named(name)
    ends = list(accumulate(map(_length, plain), initial=0.0))
    scale = (sound.seconds if sound else speech.seconds) / ends[-1]
    words = (
        Word(word, round(start * scale, 2), round(end * scale, 2), "~" in mark, "+" in mark)
        for word, mark, (start, end) in zip(plain, marked, pairwise(ends), strict=True)
    )
    storage.add(connection, speech, Origin.MADE_UP, in_passages(words), name if sound else "")


def _length(word: str) -> float:
    """Estimate in syllables how long the voice takes for a word and the pause after it."""
    syllables = max(1, 2 * sum(map(str.isdigit, word)) - 1)
    return syllables + {".": 1.5, "?": 1.5, ":": 1, ",": 0.8}.get(word[-1], 0)


MAKE_UP = JobKind("transcripts.demo", _make_up, args=SessionArgs)
