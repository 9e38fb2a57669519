"""What browsers say is understood; what is too much, broken or contradictory is refused."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from media.transport.sdp import (
    AUDIO_LEVEL_URI,
    MAX_BYTES,
    MAX_SECTIONS,
    BadDescription,
    Codec,
    parse,
    write_answer,
    write_offer,
)
from tests.media.transport.sdp_helpers import BROWSER, END, SLOTS, TRACKS


def test_what_a_browser_offers_is_understood() -> None:
    found = parse(BROWSER)
    assert (found.username, found.password, found.setup) == ("abcd", "0123456789", "actpass")
    assert found.fingerprint == ("sha-256", "AA:BB:CC")
    voice, picture, refused = found.sections
    assert (voice.kind, voice.mid, voice.direction) == ("audio", "0", "sendonly")
    assert (voice.ssrcs, voice.extensions) == ([1001], {AUDIO_LEVEL_URI: 1})
    assert voice.payload_type("opus/48000/2") == 111
    assert picture.payload_type("vp8/90000") == 96
    assert picture.rtx_payload_type(96) == 97
    assert picture.codecs[97] == Codec("rtx/90000", 96)
    assert picture.rtx_ssrcs == {2001: 2002}
    assert (refused.rejected, refused.payload_type("vp8/90000")) == (True, None)


def test_our_answer_takes_what_was_asked_and_refuses_the_rest() -> None:
    said = write_answer(parse(BROWSER), TRACKS, END)
    found = parse(said)
    assert "a=ice-lite" in said.splitlines()
    assert "a=group:BUNDLE 0 1" in said.splitlines()
    assert (found.username, found.password, found.setup) == ("name", "secret", "passive")
    assert [one.rejected for one in found.sections] == [False, False, True]
    assert [one.direction for one in found.sections] == ["recvonly", "recvonly", "inactive"]
    assert found.sections[0].formats == (111,)
    assert found.sections[1].formats == (96, 97)
    assert found.sections[0].extensions == {AUDIO_LEVEL_URI: 1}
    assert said.count("192.0.2.1 8001 typ host") == 2


def test_our_offer_names_its_streams() -> None:
    found = parse(write_offer(SLOTS, END))
    assert found.setup == "actpass"
    assert [one.ssrcs for one in found.sections] == [[11], [21, 22]]
    assert [one.rtx_ssrcs for one in found.sections] == [{}, {21: 22}]
    assert [one.direction for one in found.sections] == ["sendonly", "sendonly"]


def test_of_what_can_be_sent_again_a_device_may_ask_how_far_away_we_are() -> None:
    voice, picture = write_offer(SLOTS, END).split("m=")[1:]
    assert "a=rtcp-fb:96 rrtr\r\n" in picture
    assert "rrtr" not in voice


def changed(before: str, after: str) -> str:
    assert before in BROWSER
    return BROWSER.replace(before, after)


@pytest.mark.parametrize("number", ["-1", "128", "999"])
def test_a_payload_type_that_fits_no_packet_is_not_used_to_send_again(number: str) -> None:
    offer = parse(changed("97", number))
    assert offer.sections[1].rtx_payload_type(96) is None
    assert parse(write_answer(offer, TRACKS, END)).sections[1].formats == (96,)


@pytest.mark.parametrize(
    "text",
    [
        "",
        "x" * (MAX_BYTES + 1),
        BROWSER + "a=x\n" * 3000,
        BROWSER + "a=" + "x" * 2000,
        BROWSER + "m=audio 9 X 0\na=mid:9\n" * MAX_SECTIONS,
        changed("a=mid:1", "a=mid:0"),
        changed("a=mid:1", "a=mid:1 2"),
        changed("a=ssrc:2001", "a=ssrc:1001"),
        changed("a=ssrc:2001 cname:x", "a=ssrc:4294967296 cname:x"),
        changed("a=ssrc:2001 cname:x", "a=ssrc:"),
        changed("a=ice-pwd:0123456789", "a=x"),
        changed("a=fingerprint:sha-256 aa:bb:cc", "a=fingerprint:md5 aa"),
        changed("a=rtpmap:96 VP8/90000", "a=rtpmap:96"),
        changed("m=video 0 UDP/TLS/RTP/SAVPF 96", "m=video"),
        changed("a=fmtp:97 apt=96", "a=fmtp:"),
    ],
)
def test_what_is_no_browsers_word_is_refused(text: str) -> None:
    with pytest.raises(BadDescription):
        parse(text)


WORDS = st.sampled_from(
    [*BROWSER.splitlines(), "a=", "m=", "a=fmtp:x", "a=ssrc-group:FID 1", "\x00"]
)


@pytest.mark.slow
@given(st.lists(st.one_of(WORDS, st.text(max_size=40)), max_size=60))
def test_whatever_is_said_is_understood_or_refused(lines: list[str]) -> None:
    try:
        found = parse("\n".join(lines))
    except BadDescription:
        return
    assert found.sections
    assert found.password
