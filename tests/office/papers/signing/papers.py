"""A short paper, and the ways to submit and sign it."""

from functools import cache
from itertools import count

from sqlalchemy import Engine

from hub.auth.audit import ActingUser
from hub.clock import localtime, machine_time
from hub.settings import Settings
from office.kit.changes import change
from office.papers.outgoing.series import Allotment
from office.papers.outgoing.submission import Submission, submit
from office.papers.signing.child_tasks import Occasion, sign_pdf
from office.papers.signing.operations import Signing
from office.papers.signing.stamps import Holder, Look, Stamp, issuing_stamps
from office.text.official.document import Official, Paragraph, Signer
from office.text.official.files import official_pdf

COUNCIL = "Hội đồng nhân dân tỉnh"
SECRETARY = Signer("secretary", "THƯ KÝ", "Trần Thị Thư", "S1")
CHAIR = Signer("chair", "CHỦ TỌA", "Nguyễn Văn A1", "A1")
TEXT = "Chủ tọa tuyên bố bế mạc Kỳ họp thứ 31; biên bản được 79/85 đại biểu biểu quyết thông qua."
SUBJECTS = count(1000)


@cache
def unsigned(*signers: Signer) -> bytes:
    about = {"kind": "BIÊN BẢN", "title": "Kỳ họp thứ 31", "council": f"{COUNCIL} Nghệ An"}
    more = {"recipients": ("Chính phủ", "Lưu: VT"), "made_at": machine_time()}
    return official_pdf(Official(**about, **more, blocks=(Paragraph(TEXT),) * 6, signers=signers))


def submitted(office: Engine, settings: Settings, *signers: Signer, **changes: object) -> int:
    by, now = ActingUser("S1", ""), machine_time()
    pdf = Signing(office, settings, by, now).keep(unsigned(*signers))
    about = {
        "subject": f"minutes:{next(SUBJECTS)}",
        "series": "minutes",
        "title": "Biên bản Kỳ họp thứ 31",
    }
    about |= {"place": "Nghệ An", "link": "/office", "session": 1, "head": "9f31c04e" * 8}
    with change(office, by, now) as tx:
        return submit(tx, Submission(**about | changes, pdf=pdf, signers=signers), "S1")


def by_person(pdf: bytes, signer: Signer, key, settings: Settings, picture: bytes = b"") -> bytes:
    occasion = Occasion(Holder(signer.name), machine_time(), settings)
    return sign_pdf(pdf, (Stamp(signer.field, Look.PERSON, picture=picture),), key, occasion)


def by_council(pdf: bytes, key, settings: Settings, picture: bytes = b"") -> bytes:
    stamps = issuing_stamps(Allotment("minutes", 7, localtime(machine_time()).date()), picture)
    return sign_pdf(pdf, stamps, key, Occasion(Holder(COUNCIL), machine_time(), settings))
