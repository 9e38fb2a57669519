"""The live hub: everything that runs while a council sits."""

from hub import aliases, optional_numpy

aliases.install()
optional_numpy.install()
