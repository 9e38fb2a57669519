"""What a clerk does at the registers, for tests."""

from fpdf import FPDF

from hub.auth.service import Door
from office.kit.fonts import font_path
from tests.hub.auth.hall import CLERK
from tests.hub.web.guests import forms_of
from tests.office.kit.files.sending import patch
from tests.office.papers.outgoing.papers import noon

IN, OUT = "/office/incoming", "/office/outgoing"


def fill(visitor, path: str, **typed):
    visitor.open(path).raise_for_status()
    return visitor.fill_in(path, **typed)


def open_paper(visitor, path: str) -> None:
    """Open a paper's address, which may lead to the page on which it was drafted."""
    if (answer := visitor.open(path)).is_redirect:
        visitor.follow(answer)
    visitor.answer.raise_for_status()


def do(clerk, paper: int, step: str, **typed):
    open_paper(clerk, f"{OUT}/{paper}")
    return clerk.fill_in(f"{OUT}/{paper}/do/{step}", **typed)


def enter(clerk, title: str, type="report", **more) -> int:
    typed = {"title": title, "type": type, "signer": "Hồ Viết Lực", **more}
    return int(clerk.follow(fill(clerk, f"{OUT}/new", **typed)).rpartition("/")[2])


def issue(clerk, title: str, type="report", **more) -> int:
    paper = enter(clerk, title, type, **more)
    clerk.follow(do(clerk, paper, "number"))
    return paper


def arrive(clerk, title="Báo cáo thu ngân sách", **more):
    return fill(clerk, f"{IN}/new", **{"sender": "Sở Tài chính", "title": title, **more})


def read(visitor, path: str) -> str:
    visitor.open(path).raise_for_status()
    return visitor.text()


def attach(backoffice, page: str, content: bytes, name="Bản quét.pdf", **fields) -> None:
    clerk = backoffice.clerk
    token = forms_of(clerk.open(f"{IN}/new").text)[f"{IN}/new"]["token"]
    told = {"token": token, "name": name, "size": len(content), "modified": "1", **fields}
    address = clerk.browser.post(f"{page}/files", data=told).headers["location"]
    assert patch(clerk, address, 0, content).status_code == 204
    backoffice.work()


def pdf_of(*lines: str) -> bytes:
    pdf = FPDF()
    pdf.add_page()
    pdf.add_font("serif", "", font_path("serif", 400))
    pdf.set_font("serif", size=14)
    for place, line in enumerate(lines):
        pdf.text(30, 40 + 20 * place, line)
    return bytes(pdf.output())


def clerk_on(backoffice, day):
    backoffice.now = noon(day)
    return backoffice.signed_in(CLERK, Door.DESK)
