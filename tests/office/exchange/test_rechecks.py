"""What an earlier release wrongly found in a signed PDF is put right by itself."""

import pytest
from msgspec import to_builtins

from db.engine import write
from hub.catalogue import text
from office.exchange import rechecks
from office.exchange.tables import enclosures
from office.incoming import signatures
from office.incoming.tables import checks, incoming
from office.kit.jobs.queue import run_now
from office.kit.notices.tables import notice
from office.signing.report import Report, Signature, Since, Verdict
from tests.office.exchange.councils import rounds
from tests.office.exchange.test_post import both
from tests.office.registers.desk import IN, read
from tests.office.signing.test_other_programs import linearized

__all__ = ["both"]

WRONG = to_builtins(Report(Verdict.DAMAGED, (Signature(field="A", since=Since.UNREADABLE),), 2))
DAMAGED, SOUND = (text("vi", f"signing.verdict_{it}") for it in ("damaged", "untrusted"))


@pytest.mark.slow
def test_stored_reports_are_checked_again_and_the_proposal_to_refuse_goes(both):
    us, them = both
    for title in ("chờ", "đã nhận", "đã từ chối"):
        us.send(us.issue(title, linearized(2)))
    rounds(us, them)
    them.accept("đã nhận")
    them.press(f"{them.page_of('đã từ chối')}/refuse", ground="changed")
    pages = them.page_of("chờ"), f"{IN}/1"
    with write(them.office) as connection:
        connection.execute(incoming.update().values(state="returned"))
        for table in enclosures, checks:
            connection.execute(table.update().values(report=WRONG))
    for page in pages:
        said = read(them.clerk, page)
        assert (text("vi", "incoming.checking") in said, DAMAGED in said) == (True, False)
        assert text("vi", "exchange.should_refuse") not in said
    for _ in range(2):
        with write(them.office) as connection:
            for kind in rechecks.RECHECK, signatures.RECHECK:
                run_now(connection, kind)
        them.work()
    assert [SOUND in read(them.clerk, page) for page in pages] == [True, True]
    told = {link for key, link in them.rows(notice, "key", "link") if key == "incoming.cleared"}
    assert told == {them.page_of("đã từ chối", "refused"), pages[1]}
    assert them.rows(notice, "key").count(("incoming.cleared",)) == 2
