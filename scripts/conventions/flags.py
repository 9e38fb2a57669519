"""No browser is started with a flag that relaxes its rules: users' browsers keep them."""

import re
from collections.abc import Iterator
from pathlib import Path

RELAXING = re.compile(
    r"--(use-fake-ui|autoplay-policy|auto-(accept|grant)|unsafely-|ignore-certificate"
    r"|allow-(loopback|insecure|running-insecure)|disable-(web-security|gesture|webrtc))[\w-]*"
    r"|WebRtc[H]ideLocalIps\w*"
)
CODE = (".py", ".ts", ".tsx", ".js")
SCRIPTS = ("scripts/", "deploy/")


def problems(root: Path, sources: list[str]) -> Iterator[str]:
    for path in sources:
        if path.endswith(CODE) or path.startswith(SCRIPTS):
            for found in RELAXING.finditer((root / path).read_text(encoding="utf-8")):
                yield f"{path}: {found[0]} relaxes a rule of browsers; touch or grant as users do"
