"""What a harvester gets, from an empty installation and from a published session."""

from collections import Counter

import pytest
from lxml import etree
from msgspec.structs import replace
from rdflib import DCAT, Graph

from hub.meeting.base import SECOND
from office.casework.feedback import store
from office.public.publishing import editions
from office.public.publishing.sessions.public import SESSIONS, Candidate
from portal.opendata.cache import AN_HOUR
from tests.office.public.publishing.published import ASKED, PLANTED, published
from tests.portal.opendata import judges
from tests.portal.opendata.helpers import publish
from tests.portal.opendata.judges import assert_readable, harvest, rows

MESSY = '=1+1, "<b>" & \x0b -->\n\nhết'


def messy(session):
    """Return it with texts that break careless writers, an election, and no days."""
    who = Candidate(name=MESSY, posts="", counts={"chosen": 80, "not_chosen": 4}, outcome="elected")
    election = replace(session.votes[0], title=MESSY, counts={}, passed=None, candidates=(who,))
    speech = replace(session.speeches[0], text=MESSY, speaker=MESSY, delegate="")
    texts = {"name": MESSY, "council": MESSY, "venue": MESSY, "starts": "", "ends": ""}
    return replace(session, votes=(election,), speeches=(speech,), **texts)


@pytest.mark.both_databases
def test_an_empty_installation_serves_every_file_of_its_catalogue(public) -> None:
    browser = public.guest().browser
    found = harvest(browser)
    for url, content in found.items():
        assert_readable(url, content)
    catalogue = Graph().parse(data=found[f"{public.origin}/data/catalogue.ttl"])
    offered = list(catalogue.subject_objects(DCAT.downloadURL))
    assert len(offered) > 20
    for file, url in offered:
        headers = browser.get(str(url)).raise_for_status().headers
        assert catalogue.value(file, DCAT.mediaType).endswith(headers["content-type"].split(";")[0])
        assert headers["access-control-allow-origin"] == "*"
    assert browser.get("/data/votes.json").json() == []
    assert browser.get("/data/ballots.csv").text.endswith("group,choice,url,unreached,term\r\n")


@pytest.mark.slow
def test_all_formats_tell_the_same_session_and_nothing_internal(public) -> None:
    session, browser = published(public.street.house), public.guest().browser
    for url, content in harvest(browser).items():
        assert_readable(url, content)
        assert PLANTED.encode() not in content, url
    bundle, vote = browser.get("/data/popolo.json").json(), session.votes[1]
    secret, named = bundle["vote_events"]
    assert (secret["votes"], named["result"]) == ([], "pass")
    counted = Counter({it["option"]: it["value"] for it in named["counts"]})
    assert Counter(it["option"] for it in named["votes"]) == counted
    assert counted["yes"] == vote.counts["for"]
    ids = {it["id"] for some in bundle.values() for it in some}
    for one in (*named["votes"], named, *bundle["memberships"], *bundle["posts"]):
        assert {it for name, it in one.items() if name.endswith("_id") and it} <= ids
    ballots = rows(browser.get("/data/ballots.csv").content)
    assert {it["delegate"]: it["choice"] for it in ballots} == vote.names
    assert browser.get(f"/data{vote.path}.json").json() == named
    debate = etree.fromstring(browser.get("/data/sessions/1.xml").content)
    assert debate.findtext(".//{*}question/{*}p") == ASKED
    in_favour = debate.findall(".//{*}count[@refersTo='#in_favour']")
    assert int(in_favour[1].get("value")) == counted["yes"]


@pytest.mark.slow
def test_a_vote_is_narrowed_to_one_group(public) -> None:
    session, browser = published(public.street.house), public.guest().browser
    vote = session.votes[1]
    grouped = [
        replace(it, group=f"Tổ {n % 17}: ven sông") for n, it in enumerate(session.delegates)
    ]
    publish(public, SESSIONS, "1", replace(session, delegates=grouped))
    narrowed = rows(browser.get(f"/data{vote.path}.csv?group=4").content)
    assert [it["group"] for it in narrowed] == ["Tổ 4: ven sông"] * 5
    assert browser.get(f"/data{vote.path}.csv?group=44").status_code == 404


@pytest.mark.slow
def test_files_follow_the_hour_a_correction_and_a_withdrawal(public) -> None:
    house, browser = public.street.house, public.guest().browser
    session = published(house, house.now + SECOND)
    assert browser.get("/data/sessions.json").json() == []
    house.now += SECOND
    has = {"if-none-match": browser.get("/data/sessions.json").headers["etag"]}
    assert browser.get("/data/sessions.json", headers=has).status_code == 304

    publish(public, SESSIONS, "1", messy(session))
    assert browser.get("/data/sessions.json", headers=has).json()[0]["name"] == MESSY
    assert browser.get("/data/sessions/1.json?version=1").json()["name"] == session.name
    for url, content in harvest(browser).items():
        assert_readable(url, content)
    candidates = rows(browser.get("/data/candidates.csv").content)
    assert [(it["name"], it["count"]) for it in candidates] == [
        (f"'{MESSY}", n) for n in ("80", "4")
    ]
    assert browser.get("/data/sessions/1/sittings/B1.vtt").text.count("-->") == 1
    for wrong in ("1.json?version=x", "1.xml?version=3", "2.json", "1/votes/x.csv", "%00.xml"):
        assert browser.get(f"/data/sessions/{wrong}").status_code == 404

    with public.street.change() as tx:
        editions.withdraw(tx, SESSIONS, "1")
    assert browser.get("/data/sessions.json").json() == []
    assert browser.get("/data/sessions/1.xml?version=1").status_code == 404


def test_only_public_feedback_is_on_the_map_and_downloads_are_limited(public) -> None:
    street, browser = public.street, public.guest().browser
    case = street.case(street.routed())
    street.reported()
    [feature] = browser.get("/data/feedback.geojson").json()["features"]
    assert feature["geometry"]["coordinates"] == [case.lon, case.lat]
    street.do(store.amend, case.id, public=False)
    street.house.now += 60 * SECOND
    assert browser.get("/data/feedback.geojson").json()["features"] == []
    for _ in range(AN_HOUR - 1):
        public.portal.limits.take("opendata", AN_HOUR, "127.0.0.1", street.house.now)
    assert browser.get("/data/votes.csv").status_code == 429
    assert browser.get("/feeds/sittings.ics").status_code == 200


@judges.outside
@pytest.mark.long
def test_the_standards_own_validators_find_no_fault(public) -> None:
    browser = public.guest().browser
    assert judges.faults(harvest(browser)) == []
    session = published(public.street.house)
    assert judges.faults(harvest(browser)) == []
    publish(public, SESSIONS, "1", messy(session))
    assert judges.faults(harvest(browser)) == []


@judges.outside
def test_the_validators_refuse_broken_files() -> None:
    assert judges.feed_faults({"http://localhost/": b'<feed xmlns="http://www.w3.org/2005/Atom"/>'})
    assert len(judges.catalogue_faults(f"<urn:x> a <{DCAT.Catalog}> .".encode())) == len(
        judges.SHAPES
    )
    assert judges.popolo_faults({"vote_events": [{"counts": [{"option": "yes"}]}]})
