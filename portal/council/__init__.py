"""What the council's pages share: frame, styles, emblem and statement of accessibility."""
