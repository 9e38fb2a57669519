"""Finds the placeholders in square brackets in the template of a paper."""

import re

# Brackets without a letter, as in [1] or […], are the template's own text.
BRACKETS = re.compile(r"\[(?=[^\[\]]*?[^\W\d_])([^\[\]]{1,60})\]")
