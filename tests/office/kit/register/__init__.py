"""The parts of a register, tried on the guests."""
