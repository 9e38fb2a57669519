"""One short journey in a real browser for each module of the office and the portal."""
