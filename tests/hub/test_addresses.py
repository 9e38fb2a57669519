"""Links lead to what tablets reach, and what was known once goes on being answered."""

import pytest

from hub.addresses import Origins, _connected_adapters, lan_addresses
from tests.support.pace import PATIENCE
from tests.support.places import Place, lines, places
from tests.support.servers import wait_until


@pytest.mark.parametrize(
    ("named", "answered"),
    [
        ("https://hop.gov.vn", {"hop.gov.vn", "hop.gov.vn:443"}),
        ("https://hop.gov.vn:443", {"hop.gov.vn", "hop.gov.vn:443"}),
        ("https://[2001:db8::5]:8000", {"[2001:db8::5]:8000"}),
        ("http://hop.gov.vn:8000", {"hop.gov.vn:8000"}),
    ],
)
def test_named_origins_are_the_only_ones(named: str, answered: set[str]) -> None:
    origins = Origins((named,), "0.0.0.0", "https", 8000)
    assert not origins.refresh()
    assert origins.allowed_hosts == answered


def test_a_certificate_holds_names_without_ports() -> None:
    named = ("https://[2001:db8::5]", "https://hop.gov.vn:8000")
    assert Origins(named, "", "https", 8000).names == {"2001:db8::5", "hop.gov.vn"}


def wired(place: Place, adapter: str, address: str, *, cable: bool = True) -> None:
    """Give a place another adapter with an address, perhaps with no cable in it."""
    other = f"{adapter}x"
    lines(place.name, f"link add {adapter} type veth peer name {other}")
    lines(place.name, f"link set {adapter} up", f"address add {address} dev {adapter} nodad")
    if cable:
        lines(place.name, f"link set {other} up")
        wait_until(
            lambda: adapter in _connected_adapters([adapter]), PATIENCE
        )  # the kernel notes it late


@pytest.mark.slow
def test_links_lead_where_a_cable_is_in_and_the_gateway_lies() -> None:
    with places(1) as (office,), office.inside():
        origins = Origins((), "0.0.0.0", "https", 443)
        assert "localhost" not in origins.all[0]
        wired(office, "bridge", "172.17.0.1/16", cable=False)
        wired(office, "first", "10.77.0.2/24")
        wired(office, "second", "192.168.10.2/24")
        assert lan_addresses() == ("10.77.0.2", "192.168.10.2", "172.17.0.1")
        lines(office.name, "route add default via 192.168.10.1")
        assert origins.refresh()
        assert origins.all[0] == "https://192.168.10.2"
        lines(office.name, "link set first down", "address flush dev first")
        lines(office.name, "link set second down", "address flush dev second")
        lines(office.name, "link set bridge down", "address flush dev bridge")
        assert lan_addresses() == ()
        origins.refresh()
        assert origins.all[0] == "https://192.168.10.2", "better than a name nobody knows"


@pytest.mark.slow
def test_an_address_of_no_network_is_answered_and_comes_last() -> None:
    with places(1) as (office,), office.inside():
        wired(office, "first", "169.254.7.7/16")
        wired(office, "second", "10.77.0.2/24")
        assert lan_addresses() == ("10.77.0.2", "169.254.7.7")
        wired(office, "third", "fd77::2/64")
        assert "fd77::2" in lan_addresses(ipv6=True)
