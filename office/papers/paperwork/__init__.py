"""Papers that a module words from its records, with one page to edit, sign and issue them.

The *record* is the stored data from which a paper is worded, and a *fact* is a run of words taken
from it. A *request* asks that a field of the record change once the paper is issued. To *withhold*
a paper is to hide its files from everybody. A *capacity* is the title above a signature: "TM." on
behalf of a body, "KT." for its head, "TL." by order, "TUQ." by authorisation.
"""
