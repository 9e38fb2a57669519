"""A new user of the demonstration can hear a speech."""

import re
from io import BytesIO

import av
import httpx
import pytest

from nghitruong.demo.office.speech_sound import FOLDER, file_for
from scripts.demo_voice import speeches
from tests.nghitruong.cli.demo_helpers import demo
from tests.nghitruong.cli.running import running
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until


def test_each_made_up_speech_has_its_sound():
    assert {file_for(it) for it in speeches()} == set(FOLDER.iterdir())


@pytest.mark.long
@pytest.mark.timeout(600)
def test_a_published_speech_is_heard_without_the_media_process(tmp_path):
    with (
        running(*demo(tmp_path / "data", "--json"), NGHITRUONG_MEDIA="off") as served,
        httpx.Client(base_url=served.told()["portal"], timeout=3 * PATIENCE) as browser,
    ):
        wait_until(lambda: browser.get("/sessions/1/speeches").is_success, 5 * PATIENCE)
        paths = re.findall(r"/sessions/1/speeches/\d+", browser.get("/sessions/1/speeches").text)
        sounds = [it.content for it in (browser.get(f"{it}.mp3") for it in paths) if it.is_success]
    with av.open(BytesIO(sounds[0])) as sound:
        assert max(it.to_ndarray().max() for it in sound.decode(audio=0)) > 0.1
