"""The council's fields: each with its committee, its usual body and the words that point to it."""
