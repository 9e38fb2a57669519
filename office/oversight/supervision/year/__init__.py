"""The supervision year: proposals, programmes, their changes, and the reports on them."""
