"""Flags that relax a browser's rules are found; those that only give it a device are not."""

from pathlib import Path

import pytest

from scripts.conventions import flags


@pytest.mark.parametrize(
    ("flag", "found"),
    [
        ("use-fake-ui-for-media-stream", 1),
        ("autoplay-policy=no-user-gesture-required", 1),
        ("allow-loopback-in-peer-connection", 1),
        ("disable-features=WebRtc" + "HideLocalIpsWithMdns", 1),
        ("unsafely-treat-insecure-origin-as-secure=http://hub", 1),
        ("use-fake-device-for-media-stream", 0),
    ],
)
def test_a_relaxing_flag_is_found(tmp_path: Path, flag: str, found: int) -> None:
    (tmp_path / "play.py").write_text(f'FLAGS = ["--{flag}"]', encoding="utf-8")
    assert len(list(flags.problems(tmp_path, ["play.py"]))) == found
