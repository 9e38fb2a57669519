"""Lets a holder of the permit reword the texts that may give a name away."""
