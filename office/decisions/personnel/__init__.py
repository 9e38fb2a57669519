"""The papers and the roster's changes that follow from elections and reliefs from office."""
