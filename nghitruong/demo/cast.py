"""Who of the made-up council is far away: left to a visitor, or played by the simulation."""

from typing import Literal

Scene = Literal["home", "room", "hall"]

VISITOR_AT_HOME, VISITORS_ROOM = "HG040", "DS"
FIGURE_AT_HOME, FIGURES_ROOM = "HG038", "HT"
AT_HOME = (VISITOR_AT_HOME, FIGURE_AT_HOME)
