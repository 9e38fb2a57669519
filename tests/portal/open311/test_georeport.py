"""GeoReport v2 over a real socket, read by a client that is not ours."""

import socket
from datetime import timedelta

import pytest
from georeport import GeoReport

from hub.clock import localtime
from office.casework.feedback import answers, dispatch, identity
from office.casework.feedback.intake import KINDS
from office.casework.feedback.tables import cases, reporters
from office.council.places.tables import communes
from office.kit.derived_columns import empty_text_values
from office.oversight.centre.api_keys import keys

V2 = "/open311/v2"
HOLE = {"service_code": "road", "lat": "16.41", "long": "107.3"}


@pytest.fixture
def codes(street) -> tuple[str, ...]:
    """An old case, one answered late, one that is not public, and a duplicate."""
    old = street.case(street.reported()).code
    street.pass_days(100)
    done, private, twice = street.routed(), street.reported(kind="waste"), street.reported()
    street.do(dispatch.merge, twice, done)
    street.do(answers.ask_extension, done, street.today + timedelta(days=60), "Mưa")
    street.do(answers.decide_extension, done, granted=True)
    street.pass_days(40)
    street.answer(done)
    street.do(answers.publish, done)
    return old, *(street.case(it).code for it in (done, private, twice))


def test_another_client_reads_only_what_is_public(public, codes) -> None:
    _, done, private, twice = codes
    for form in ("xml", "json"):
        client = GeoReport(f"{public.origin}{V2}", "any.gov.vn", output_format=form)
        assert tuple(it["service_code"] for it in client.get_service_list()) == KINDS
        assert client.get_service_definition("road")["attributes"]
        every = client.get_service_requests()
        assert [it["service_request_id"] for it in every] == [twice, private, done]
        assert "Hố" not in str(every)
        assert done in every[0]["status_notes"]
        hidden = client.get_service_request(private)
        assert [hidden[it] for it in ("status", "description", "lat")] == ["open", None, None]
        shown = client.get_service_request(done)
        assert (shown["status"], shown["description"]) == ("closed", "Ổ gà <i>")
        assert shown["status_notes"].startswith("[waiting]")
        assert all(it in shown["status_notes"] for it in ("Trễ", "Gia hạn", "Đã vá."))


def test_requests_are_filtered_and_paged(public, street, codes) -> None:
    (old, done, private, twice), client = codes, GeoReport(f"{public.origin}{V2}")

    def found(**query: str) -> list[str]:
        return [it["service_request_id"] for it in client.get_service_requests(**query)]

    at = localtime(street.case(1).received_at)
    assert found(status="open") == found(service_code="waste,land") == [private]
    assert found(status="closed") == [twice, done]
    assert found(service_request_id=f"{old},1", status="closed") == [old]
    assert found(start_date=at.isoformat()) == found(end_date=at.isoformat()) == [old]
    assert found(start_date=(at + timedelta(seconds=1)).isoformat()) == []
    street.do(dispatch.route, 1, street.roads)
    changed = public.guest().open(f"{V2}/requests.json?updated_after={street.today}").json()
    assert [it["service_request_id"] for it in changed] == [done, old]
    second = public.guest().open(f"{V2}/requests.json?page_size=2&page=2&locale=en").json()
    assert [it["service_name"] for it in second] == ["Roads, bridges, drains"]


@pytest.fixture
def secret(street) -> str:
    secret = keys.new_secret()
    with street.change() as tx:
        keys.add(tx, secret, "App", "open311", an_hour=2)
        tx.insert(communes, **empty_text_values(communes) | {"kind": "commune", "name": "Tân An"})
    return secret


def test_an_app_sends_within_its_limit_and_nothing_is_fetched(public, street, secret) -> None:
    app = public.guest().browser
    public.rebuilt(portal_plain_reports_hour=1)

    def send(**fields: str):
        return app.post(f"{V2}/requests.json", data=HOLE | fields)

    with socket.create_server(("127.0.0.1", 0)) as pictures:
        url = f"http://127.0.0.1:{pictures.getsockname()[1]}/a.jpg"
        whole = {"api_key": secret, "media_url": url, "description": "ố" * 4000}
        whole |= {"phone": "0912 345 678", "address_string": "Cổng chợ, xã Tân An"}
        first, again = send(**whole), send(**whole)
        pictures.setblocking(False)
        with pytest.raises(BlockingIOError):
            pictures.accept()
    assert (first.status_code, first.json()) == (201, again.json())
    assert street.house.rows(cases, "channel", "place") == [("open311", "xã Tân An")]
    ((said, landmark, contact),) = street.house.rows(reporters, "said", "landmark", "contact")
    assert (len(said), landmark.split()[-1]) == (4000, url)
    assert identity.unseal_contact(street.seal, contact).phone == "0912345678"
    code = first.json()[0]["service_request_id"]
    assert app.get(f"{V2}/tokens/{code}.json").json()[0]["service_request_id"] == code
    assert "xã Tân An" in app.get(f"{V2}/services/road.xml").text
    assert [send(api_key=secret, description=it).status_code for it in "ab"] == [201, 429]
    assert [send(description=it).status_code for it in "ab"] == [201, 429]


@pytest.mark.both_databases
def test_errors_are_the_standards(public) -> None:
    app = public.guest().browser
    wrong = {"api_key": ("x", 403), "service_code": ("x", 404), "lat": ("nan", 400)}
    wrong |= {"long": ("", 400), "description": ("a" * 4001, 400)}
    sent = [(HOLE | {name: it}, status) for name, (it, status) in wrong.items()]
    for form, status in (*sent, ({}, 400), (HOLE | {"lat": "0", "long": "0"}, 400)):
        answer = app.post(f"{V2}/requests.json", data=form)
        assert (answer.status_code, answer.json()[0]["code"]) == (status, status), form
    queries = ("status=x", "page=0", "start_date=x", "start_date=0001-01-01")
    queries += ("start_date=2024-01-01T00:00:00+07:00&end_date=2024-06-01",)
    asked = {f"requests.xml?{it}": 400 for it in queries} | {"services.csv": 400}
    asked |= dict.fromkeys(("requests/1.xml", "services/%01<.xml", "tokens/1", "x.xml"), 404)
    for path, status in asked.items():
        answer = app.get(f"{V2}/{path}")
        assert answer.status_code == status, path
        assert f"<errors><error><code>{status}</code>" in answer.text
        assert answer.headers["content-type"] == "text/xml; charset=utf-8"
        assert answer.headers["access-control-allow-origin"] == "*"
    assert app.get(f"{V2}/discovery.json").json()["endpoints"][0]["url"] == f"{public.origin}{V2}"
    unread = app.post(f"{V2}/requests.json", headers={"content-type": "multipart/form-data"})
    assert unread.json()[0]["code"] == unread.status_code  # refused before any handler runs
    assert "x-api-key" in app.options(f"{V2}/requests").headers["access-control-allow-headers"]


def test_a_swapped_position_is_put_right_and_one_abroad_is_dropped(public, street) -> None:
    app, paris = public.guest().browser, {"lat": "48.85", "long": "2.35"}
    swapped, truong_sa = {"lat": "107.3", "long": "16.41"}, {"lat": "8.64", "long": "111.92"}
    places = paris, paris | {"address_string": "Cổng chợ"}, swapped, truong_sa
    answers = [app.post(f"{V2}/requests.json", data=HOLE | it).status_code for it in places]
    assert answers == [400, 201, 201, 201]
    kept = set(street.house.rows(cases, "lat", "lon"))
    assert kept == {(None, None), (16.41, 107.3), (8.64, 111.92)}


@pytest.mark.parametrize(
    ("sent", "stored"), [("Yes", True), ("no", False), ("No", False), ("false", False), ("", None)]
)
def test_only_a_yes_is_consent(public, street, sent, stored) -> None:
    answer = public.guest().browser.post(
        f"{V2}/requests.json", data=HOLE | {"attribute[consent]": sent}
    )
    assert (answer.status_code, street.house.rows(reporters, "consents")) == (201, [(stored,)])
