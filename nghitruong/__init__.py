"""The command line, and the assembly of hub, screens, office and portal into processes."""

from importlib.util import find_spec
from pathlib import Path

# For each package with a generic name, a path that tells ours from somebody else's.
_MARKERS = ("hub/meeting", "db/journal.py", "media/rtp", "office/kit", "portal/kit")


def _check_packages() -> None:
    """Name a foreign package that shadows one of ours, before importing it fails obscurely."""
    for marker in _MARKERS:
        name, _, path = marker.partition("/")
        spec = find_spec(name)
        if spec and spec.origin and not Path(spec.origin).with_name(path).exists():
            # The catalogue is in `hub`, which may be the shadowed package.
            raise ImportError(
                f"{spec.origin} che mất gói '{name}' của Nghị Trường. "
                "Hãy dùng một môi trường ảo riêng (deploy/install), "
                "và kiểm tra PYTHONPATH cùng thư mục hiện tại.\n"
                f"{spec.origin} shadows Nghị Trường's package '{name}'. "
                "Use a separate virtual environment (deploy/install), "
                "and check PYTHONPATH and the current folder."
            )


_check_packages()
