"""Takes a paper through each step of its life, with the forms and links that its page offers."""

from functools import cache, partial
from io import BytesIO

import docx
from lxml import html

from office.casework.letters.tables import steps as letter_steps
from office.kit.files.content import read_stored_file
from office.oversight.questioning_plan import secrecy
from office.papers.outgoing.operations import State
from office.papers.outgoing.scans import RECEIVE
from office.sessions.documents.dossiers.paths import item_path
from office.sessions.documents.pipeline.erasure import FINISH_ERASING
from tests.hub.web.guests import forms_of
from tests.office.decisions.record.minutes.desk import write
from tests.office.forms import filled
from tests.office.kit.files.sending import patch
from tests.office.papers.paperwork import in_word
from tests.office.papers.registers.desk import OUT, pdf_of
from tests.office.papers.signing.bureau import shown
from tests.office.secretariat import read_pdf
from tests.releases.serving import CLERK
from tests.releases.writing import matters, signing


class NotOfferedError(Exception):
    """The paper's page has no form or link for the step."""


def open_page(visitor, path):
    """Open a page, and return the address to which it led."""
    while (answer := visitor.open(path)).is_redirect:
        path = answer.headers["location"]
    return answer.raise_for_status().url.path


def links_of(visitor):
    return html.fromstring(visitor.page).xpath("//a/@href")


def send(visitor, action, **fields):
    answer = visitor.fill_in(action, **fields)
    assert answer.is_redirect, (action, visitor.refusal() or answer.status_code)
    return answer.headers["location"]


def text_of(office, id):
    """Return a paper's words, or its page in the register if it has no file."""
    if not office.paper(id).pdf:
        return office.read(f"{OUT}/{id}")
    pdf = read_stored_file(office.settings, office.paper(id).pdf)
    return " ".join(read_pdf(pdf).split())


def page_of_step(office, id):
    """Return the page of a paper about a citizen's letter."""
    with office.office.connect() as connection:
        step = connection.execute(letter_steps.select().filter_by(paper=id)).one()
    return f"/office/papers/letter-step/{step.id}"


def printed_text(office, page):
    open_page(office.clerk, page)
    pdf = office.clerk.browser.get(f"{page}/file", follow_redirects=True).content
    return " ".join(read_pdf(pdf).split())


def open_draft(office, kind):
    """Return the draft's reader, who has opened its page, and that page's address."""
    if not kind.page:
        raise NotOfferedError
    visitor = office.visitor(kind.reader)
    page = open_page(visitor, kind.page)
    if page.startswith("/office/petitions/sending/"):  # its petitions are chosen first
        page = open_page(visitor, send(visitor, page, edit="1"))
    return visitor, page


def _with_words(value, field, words):
    return value.strip() + ("\n" if field != "title" else " ") + words


def _add_to_field(visitor, action, field, words, **others):
    value = _with_words(filled(visitor.page, action)[field], field, words)
    send(visitor, action, **{field: value}, **others)


def edit(office, kind, field, words):
    """Add words to a draft's "text", "title" or "recipients".

    Where they are typed in the form that submits it, return the fields to submit it with.
    """
    if kind.name == "typed" and field != "text":
        return {field: words}
    visitor, page = open_draft(office, kind)
    if (editor := f"{page}/text") in links_of(visitor):
        open_page(visitor, editor)
        _add_to_field(visitor, editor, field, words)
    elif kind.name.startswith("resolution/"):
        _edit_resolution(visitor, page, field, words)
    elif kind.name == "minutes" and field == "text":
        assert write(visitor, "part:who", words, "insert", path=page).is_redirect
    elif typed := html.fromstring(visitor.page).xpath(f"//form//*[@id='{field}']"):
        return {field: _with_words(typed[0].value, field, words)}
    elif kind.name.startswith("proceedings/"):
        _edit_line(visitor, page, field, words)
    else:
        raise NotOfferedError
    return {}


def _edit_resolution(visitor, page, field, words):
    if field != "text":
        _add_to_field(visitor, f"{page}#details", field, words)
        return
    open_page(visitor, page + [link for link in links_of(visitor) if link.startswith("?at=")][-1])
    [form] = html.fromstring(visitor.page).xpath("//form[.//*[@name='at']][.//textarea]")
    _add_to_field(visitor, form.action, "text", words, reason="Sửa lỗi kỹ thuật", act="edit")


def _edit_line(visitor, page, field, words):
    lines = [link for link in links_of(visitor) if "?line=" in link]
    for link in (link for link in lines if link.endswith("=title") == (field == "title")):
        visitor.open(link)
        if f"{page}/line" in forms_of(visitor.page):  # a note has another form
            _add_to_field(visitor, f"{page}/line", "text", words)
            return
    raise NotOfferedError


def download_word(office, kind):
    """Return a draft's DOCX. Its reader is left on the page that takes it back."""
    visitor, page = open_draft(office, kind)
    links, action = links_of(visitor), f"{page}/word"
    if action in links:
        open_page(visitor, action)
        download = f"{page}/file"
    elif action in forms_of(visitor.page):
        download = next(link for link in links if "docx" in link)
    else:
        raise NotOfferedError
    return visitor.browser.get(download, follow_redirects=True).raise_for_status().content


def finish_in_word(office, kind, old, new, edit_more=None):
    """Download a draft's DOCX, replace some words in it, and upload it."""
    visitor, page = open_draft(office, kind)
    action = f"{page}/word"
    file = docx.Document(BytesIO(download_word(office, kind)))
    nodes = [node for node in file.element.body.xpath(".//w:t") if old in node.text]
    nodes[-1].text = nodes[-1].text.replace(old, new)
    if edit_more:
        edit_more(file)
    file.save(content := BytesIO())
    form = html.fromstring(visitor.page).xpath(f"//form[@action='{action}'][.//*[@type='file']]")
    files, headers = {"file": ("van-ban.docx", content.getvalue())}, {"origin": visitor.origin}
    data = dict(form[0].form_values())
    visitor.page = visitor.browser.post(action, data=data, files=files, headers=headers).text
    answer = in_word.take(visitor, page)
    assert answer.is_redirect, visitor.refusal()
    in_word.keep_words(visitor, page)


def submit(office, kind, **fields):
    """Return the id of the new paper."""
    before = signing.newest_paper(office)
    kind.submit(**fields)
    assert signing.newest_paper(office) == before + 1
    return before + 1


def take_back(office, id, reader=CLERK):
    visitor = office.visitor(reader)
    own = f"{open_page(visitor, f'{OUT}/{id}')}/take-back"
    if own in forms_of(visitor.page):
        send(visitor, own)
    else:
        entered = office.paper(id).state == State.ENTERED
        page = f"{OUT}/{id}/withdraw" if entered else f"/office/signing/{id}/return"
        open_page(visitor, page)
        send(visitor, page, reason="Cần sửa nơi nhận")
    assert office.paper(id).state == State.RETURNED


def sign_with_keys(office, id):
    """Add the missing signatures, the number and the seal, with test certificates."""
    signers = [(signer.person, "sign") for signer in signing.missing_signers(office, id)]
    for person, step in (*signers, (CLERK, "issue")):
        visitor, path = office.visitor(person), f"/office/signing/{step}?paper={id}"
        visitor.open(path).raise_for_status()
        answer = visitor.hand_in(path, "", b"", way="trial", paper=shown(visitor))
        assert answer.is_redirect, visitor.refusal()
    issued = office.paper(id)
    assert (issued.state, issued.by_hand) == (State.ISSUED, False)


def sign_in_ink(office, id):
    """Print a paper, number it and upload its scan. One that was signed outside needs no scan."""
    clerk, own = office.clerk, f"{OUT}/{id}"
    open_page(clerk, own)
    if office.paper(id).state in (State.SIGNING, State.SIGNED):
        assert (printed := f"/office/signing/{id}/pdf") in links_of(clerk)
        assert clerk.browser.get(printed).content.startswith(b"%PDF")
    if office.paper(id).state != State.NUMBERED:
        open_page(clerk, send(clerk, f"{own}/do/number"))
    if (row := office.paper(id)).state == State.NUMBERED:
        scan = _blank_scan() + f"%{row.id}\n%%EOF\n".encode()
        _upload(office, f"{own}/files", scan)
        assert read_stored_file(office.settings, office.paper(id).pdf) == scan
    issued = office.paper(id)
    assert (issued.state, issued.by_hand) == (State.ISSUED, True)
    assert issued.notation in office.read(own)


@cache
def _blank_scan():
    return pdf_of()


def _upload(office, action, content):
    clerk = office.clerk
    assert action in clerk.page
    token = html.fromstring(clerk.page).xpath("//input[@name='token']/@value")[0]
    file = {"token": token, "name": "Bản quét.pdf", "size": len(content), "modified": "1"}
    address = clerk.browser.post(action, data=file | {"purpose": "issue"}).headers["location"]
    assert patch(clerk, address, 0, content).status_code == 204
    office.work(RECEIVE.name)


def correct(office, kind, id, words):
    """Submit a paper that corrects an issued one, and return its id."""
    visitor = office.visitor(kind.reader)
    page = open_page(visitor, f"{OUT}/{id}")
    if f"{page}/correct" in forms_of(visitor.page):
        page = send(visitor, f"{page}/correct")
        kind = kind._replace(page=page, submit=lambda: matters.submit_worded(office, page))
    elif letters := [link for link in links_of(visitor) if "/erratum/" in link]:
        open_page(visitor, editor := f"{letters[0]}/text")
        send(visitor, editor, text=f"Tại Điều 1, {words}.")
        return submit(
            office, kind._replace(submit=lambda: matters.submit_worded(office, letters[0]))
        )
    elif (entry := f"{page}/correct") in links_of(visitor):
        kind = kind._replace(submit=partial(office.send, entry))
    elif kind.name.startswith("proceedings/"):
        page = next(link for link in links_of(visitor) if "/correct-" in link)
        kind = kind._replace(
            page=page, submit=lambda: office.send(page, f"{page}/submit", confirmed="1")
        )
    elif kind.name != "minutes":
        raise NotOfferedError
    field = "text" if kind.name == "minutes" else "title"  # their correction lists changed lines
    return submit(office, kind, **edit(office, kind, field, words))


def annul(office, id):
    office.send(f"{OUT}/{id}/annul", reason="Ghi sai số liệu")
    assert office.paper(id).state == State.ANNULLED
    assert "Ghi sai số liệu" in office.read(f"{OUT}/{id}")


def mark_items_secret(office, items):
    for session, item in items:
        page = f"{item_path(session, item)}/paper"
        office.send(page, act="mark")
    office.work(secrecy.ERASE.name, FINISH_ERASING.name)


def erase_entry(office, id):
    """Erase a paper from the register as a state secret."""
    open_page(office.clerk, f"{OUT}/{id}")
    if (page := f"{OUT}/{id}/secret") not in links_of(office.clerk):
        raise NotOfferedError
    office.send(page)
