"""A real hub on a machine of its own, as far as the network goes."""

import os
import subprocess
import sys
from pathlib import Path

from tests.hub.served import Hub, Process
from tests.support.places import Place


class PlacedHub(Hub):
    """A hub at a place; what its terminal says is kept, its machine's name can be changed."""

    def __init__(self, data: Path, place: Place, host: str, **environment: str) -> None:
        self.place, self.host, self.told = place, host, data.parent / "told"
        super().__init__(data, self._there, **environment)

    def launched(self) -> None:
        """Start it without waiting for an answer: nobody can ask yet."""
        arguments = ["serve", "--data", str(self.data), "--host", self.host]
        arguments += ["--port", str(self.port)]
        self.process = self._there(arguments, os.environ | self.environment)

    def says(self, address: str) -> bool:
        """Say whether the terminal names an address as the one it is reached at."""
        return self.told.read_text("utf-8").rpartition("Serving at ")[2].startswith(address)

    def _there(self, arguments: list[str], environment: dict[str, str]) -> Process:
        given = [self.host if one == "127.0.0.1" else one for one in arguments]
        command = ["unshare", "--uts", sys.executable, "-m", "nghitruong", *given]
        with self.place.inside(), self.told.open("w") as told:
            return subprocess.Popen(command, env=environment, stdout=told)

    def _answers(self) -> bool:
        with self.place.inside():
            return super()._answers()
