"""Reads tables from uploaded spreadsheets and documents, by the schema that an import declares.

A *grid* is one sheet as plain rows, and a *block* one table found on it. A *record* is a row of
data, and a *prose* row a paragraph outside any table. A *problem* is an error, warning or note. A
*question* asks the clerk to choose a reading, and the *decisions* are their answers and
corrections. A *layout* maps columns to fields, and is found again by the *signature* of the
headings. A row's `why` is the reason for which it is left out.
"""
