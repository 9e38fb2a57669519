"""The data API answers as its OpenAPI file says, to a valid key and within its limit."""

import pytest
from jsonschema import validate
from openapi_spec_validator import validate as validate_openapi

from office.casework.feedback import answers, dispatch
from office.casework.feedback.rules import Reason
from office.oversight.centre.api_keys import keys
from office.oversight.centre.periodic import snapshot
from office.oversight.centre.periods import PROVINCE, YEAR, Period
from office.oversight.centre.rules import Work

V1 = "/api/data/v1"


def _key(street, purpose: str = "data", **more) -> dict[str, str]:
    secret = keys.new_secret()
    with street.change() as tx:
        keys.add(tx, secret, "Nền tảng", purpose, **more)
    return {"authorization": f"Bearer {secret}"}


def _client(browser, key: dict[str, str], year: int):
    """Return a reader that holds every answer against the description."""
    described = browser.get(f"{V1}/openapi.json").json()
    validate_openapi(described)
    assert "Klass" in described["components"]["schemas"]  # clients were generated with this name

    def get(path: str, work: str = "feedback", **query: object):
        usual = {"period": year} if path.startswith(("/figures", "/cases")) else {}
        answer = browser.get(V1 + path.format(work=work, id=1), params=usual | query, headers=key)
        said = described["paths"][path]["get"]["responses"][str(answer.status_code)]
        schema = said["content"]["application/json"]["schema"]
        validate(answer.json(), schema | {"components": described["components"]})
        assert "Ổ gà" not in answer.text
        return answer.json()

    return get


@pytest.mark.both_databases
def test_figures_and_their_cases_fit_the_description(public, street) -> None:
    done, _, _ = street.routed(), street.routed(), street.reported()
    street.answer(done)
    street.do(answers.publish, done)
    year, key, browser = street.case(done).first_due.year, _key(street), public.guest().browser
    street.pass_days(40)
    get = _client(browser, key, year)
    total = get("/figures")["figures"][0]
    assert [total[it] for it in ("key", "due", "on_time", "overdue")] == ["feedback", 3, 1, 2]
    for by in ("month", "body", "commune"):
        assert sum(it["due"] for it in get("/figures/{work}", by=by)["figures"]) == 3
    first = get("/cases/{work}", figure="due", limit=2)
    rest = get("/cases/{work}", figure="due", after=first["next_after"])
    assert [it["open"] for it in first["cases"] + rest["cases"]] == [False, True, True]
    assert (rest["total"], rest["next_after"]) == (3, None)
    assert [get("/cases/{work}", it, figure="due")["total"] for it in Work] == [3, 0, 0, 0, 0, 0]
    assert get("/communes") == []
    for wrong in ({"period": "x"}, {"scope": "x"}, {"figure": "x"}, {"limit": 1001}, {"work": "x"}):
        assert get("/cases/{work}", **wrong)["reason"]
    assert get("/figures", perod=year)["reason"] == "data_api.unknown_argument"
    assert get("/figures", scope="commune:9")["reason"] == "data_api.no_commune"


@pytest.mark.slow
def test_a_frozen_report_keeps_its_figures(public, street) -> None:
    case, year = street.reported(), street.today.year
    get = _client(public.guest().browser, _key(street), year)
    total = get("/figures")["figures"][0]
    assert get("/reports/{id}")["reason"] == "data_api.not_found"
    with street.change() as tx:
        head = snapshot.Letterhead("HĐND", "")
        frozen = snapshot.take(tx.connection, Period(year, 1, YEAR), PROVINCE, tx.now, head, "")
        snapshot.keep(tx, frozen)
    street.do(dispatch.reject, case, Reason.SPAM, "")
    assert [it["code"] for it in get("/reports", period=year)] == [frozen.code]
    assert get("/reports", period=year - 1) == []
    assert get("/reports/{id}")["lines"][0]["total"] == total != get("/figures")["figures"][0]


def test_a_key_opens_its_own_purpose_within_its_limit(public, street) -> None:
    browser, small = public.guest().browser, _key(street, an_hour=1)
    tried = ({}, _key(street, "open311"), small, small, _key(street))
    answers = [browser.get(f"{V1}/communes", headers=it).status_code for it in tried]
    assert answers == [401, 401, 200, 429, 200]
    assert browser.get(f"{V1}/communes", headers=small).headers["retry-after"] == "3600"
    assert browser.get(f"{V1}/nothing").json()["reason"] == "data_api.not_found"
