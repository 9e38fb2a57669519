"""Papers in the form of Decree 30/2020, as PDF/A and as DOCX.

A *block* is a paragraph, a table or a picture. A paragraph's *key* finds it again in an edited Word
file. A *rule* is a drawn line.
"""
