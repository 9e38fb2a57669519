"""What the leak test plants and allows for `office.public.citizen_inbox` and its public pages."""

from office.casework.letters.tables import letters
from office.public.citizen_inbox import operations, queries
from office.public.citizen_inbox.rules import TRACK_OF, Kind
from office.public.submissions import store
from office.public.submissions.codes import code_of

MARKED = {
    "inbox_item": "kind state",
    "submission": "track",
    # Source and eligibility say whether it is filed. Only the data API may name the body.
    "letter": "workspace state source eligibility body",
    "office_change_row": "table_name row_id",  # they find the day on which a matter moved
}
NOT_CRAWLED = {"/sent/answer": "for a code's holder: tests/portal/contact/test_answers.py"}
SENT_AT = 1_700_000_000_000_000  # November 2023
COMPETENT_BODY = "Thanh tra Ba Sao"


def plant(council):
    """A receipt's code opens neither the words nor the sender, before or after a letter's entry."""
    papers, codes = council.papers, []
    content = store.Content(text="Báo cáo zzhopthu", name="Lê zzgui", address="Số 1 zzdiachi")
    with papers.change() as tx:
        operations.set_switch(tx, on=True)
        for kind in Kind:
            sent = {"key": f"inbox-{kind}", "content": content, "language": "vi", "at": SENT_AT}
            new = store.NewSubmission(track=TRACK_OF[kind], **sent)
            submission = store.add(tx.connection, store.key_of(papers.settings), new)
            operations.receive(tx, papers.settings, submission, kind)
            if kind == Kind.DENUNCIATION:
                item = queries.find(tx.connection, submission)
                operations.enter_letter(tx, papers.settings, item, kind, "Báo cáo zztomtat")
                letter = queries.find(tx.connection, submission).letter
                tx.update(letters, letter, body=COMPETENT_BODY)
            codes.append(code_of(papers.settings, submission).replace(" ", ""))
    looked_up = [f"/look-up?code={code}" for code in codes]
    return ["/contact", "/api/data/v1/cases/letters?period=2023", *looked_up]
