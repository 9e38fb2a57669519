"""The live hub: everything that runs while a council sits."""

from hub import optional_numpy

optional_numpy.install()
