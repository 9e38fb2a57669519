"""Papers that a module words from its records, with one page to edit, sign and issue them."""
