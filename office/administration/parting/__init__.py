"""Part two people who were taken for one, and join them again."""
