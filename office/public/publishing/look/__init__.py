"""A council's own look on the portal: name, emblem, address, statement of accessibility."""
