"""A reporter who gave no contact chooses Zalo."""

import pytest

from office.casework.feedback import answers, dispatch, store
from office.casework.feedback.messages.erasure import erase_contacts
from office.casework.feedback.rules import Reason
from office.kit.zalo.tables import consents
from tests.office.casework.feedback.messages.helpers import run
from tests.office.kit.zalo.conftest import zalo

__all__ = ["zalo"]
KEY = "k" * 32


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_reporter_agrees_hears_of_the_answer_and_stops(zalo, street, public):
    case = street.reported(key=KEY)
    with street.change() as tx:
        path = f"/feedback/{store.get_case(tx.connection, case).code}"
    citizen = public.guest()

    def choose(act="zalo_agree", key=KEY, phone="0912 345 678"):
        citizen.browser.post(path, data={"key": key, "act": act, "phone": phone})
        return len(street.house.rows(consents, "id"))

    assert "zalo_agree" in citizen.browser.post(path, data={"key": KEY}).text
    assert [choose(key="x" * 32), choose(phone="+4915112345678")] == [0, 0]
    assert [choose(), choose("zalo_stop"), choose()] == [1, 0, 1]
    with street.change() as mistake:
        dispatch.reject(mistake, case, Reason.OUT_OF_SCOPE, "")
    run(street, minutes=0)
    with street.change() as tx:
        tx.undo(mistake.id)
    street.do(store.amend, case, title="Ổ gà")
    street.do(dispatch.route, case, street.health)
    street.answer(case)
    street.do(answers.publish, case)
    run(street)
    run(street)
    assert zalo.run() == [8]
    link = zalo.link.removeprefix(public.origin)
    assert street.house.guest().open(link).status_code == 404
    assert citizen.open("/zalo/%00").status_code == 404
    assert f'href="{path}"' in citizen.open(link).text
    citizen.send(link, stop="yes")
    assert street.house.rows(consents, "id") == []
    assert choose() == 1
    run(street, erase_contacts, minutes=91 * 24 * 60)
    assert street.house.rows(consents, "id") == []
