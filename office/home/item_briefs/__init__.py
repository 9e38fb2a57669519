"""One page for each agenda item, made of quotations and the council's own records."""
