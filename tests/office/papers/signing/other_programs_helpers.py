"""What `test_other_programs.py` shares with other tests."""

import asyncio
from hashlib import sha1

from tests.office.papers.signing.government import Leader

ROOM = 3000
NO_RANGE = b"[0 0000000 0000000 0000000]"


def linearized(page, form=b"adbe.pkcs7.detached"):
    """Return two pages, laid out as Acrobat saves its first signature, which stands on `page`."""
    note = {page: b"/Annots [3 0 R]"}
    sheet = b"<</Type /Page /Parent 1 0 R /MediaBox [0 0 595 842] /Resources <<>> %s>>"
    widget = b"/Subtype /Widget /Rect [350 80 550 200]"
    value = b"<</Type /Sig /SubFilter /%s /ByteRange %s /Contents <%s>>>"
    objects = {
        1: b"<</Type /Pages /Kids [7 0 R 2 0 R] /Count 2>>",
        2: sheet % note.get(2, b""),
        3: b"<</FT /Sig /T (Acrobat) /V 4 0 R %s>>" % widget,
        4: value % (form, NO_RANGE, b"0" * 2 * ROOM),
        5: b"<</Linearized 1 /N 2 /O 7>>",
        6: b"<</Type /Catalog /Pages 1 0 R /AcroForm <</Fields [3 0 R] /SigFlags 3>>>>",
        7: sheet % note.get(1, b""),
    }
    parts = {n: b"%d 0 obj\n%s\nendobj\n" % (n, body) for n, body in objects.items()}

    def laid_out(before):
        """Write the file with the offsets of an earlier try, which has the same length."""
        at = {n: b"%010d 00000 n \n" % max(0, before.find(part)) for n, part in parts.items()}
        main = max(0, before.find(b"xref\n0 5"))
        start = b"%PDF-1.6\n" + parts[5]
        front = b"xref\n5 3\n" + at[5] + at[6] + at[7]
        front += b"trailer\n<</Size 8 /Root 6 0 R /Prev %07d>>\nstartxref\n0\n%%%%EOF\n" % main
        rest = b"xref\n0 5\n0000000000 65535 f \n" + b"".join(at[n] for n in (1, 2, 3, 4))
        rest += b"trailer\n<</Size 5>>\nstartxref\n%d\n%%%%EOF\n" % len(start)
        return start + front + b"".join(parts[n] for n in (6, 7, 1, 2, 3, 4)) + rest

    pdf = laid_out(laid_out(b""))
    gap = pdf.index(b"<000")
    resume = gap + 2 * ROOM + 2
    pdf = pdf.replace(NO_RANGE, b"[0 %07d %07d %07d]" % (gap, resume, len(pdf) - resume))
    covered, detached = pdf[:gap] + pdf[resume:], form.endswith(b"detached")
    data = covered if detached else sha1(covered, usedforsecurity=False).digest()
    signature = asyncio.run(Leader().async_sign_general_data(data, "sha256", detached=detached))
    return pdf[:gap] + b"<%s>" % signature.dump().ljust(ROOM, b"\0").hex().encode() + pdf[resume:]
