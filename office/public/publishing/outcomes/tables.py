"""What the office adds to resolutions, promises and petitions for the portal.

No table here is written to the change log, so that a state secret can be erased.
"""

from sqlalchemy import Column, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.files.tables import files

# A resolution's whole text after an amendment. Both keys are those of `Issued`.
wordings = Table(
    "resolution_wording",
    office,
    Column("resolution", Text, primary_key=True),
    Column("amending", Text, primary_key=True),  # "" for the text as issued, if none is kept
    Column("text", Text, nullable=False),
)

# The files of reports that a clerk has chosen for the public.
proofs = Table(
    "public_proof",
    office,
    Column("attachment", Integer, primary_key=True, autoincrement=False),  # may be cleaned up
    Column("title", Text, nullable=False),
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),  # the public copy
)

english_titles = Table(
    "resolution_title_en",
    office,
    Column("resolution", Text, primary_key=True),
    Column("title", Text, nullable=False),
)

# Other bodies' papers that say how a resolution is applied, one a line.
guidance = Table(
    "resolution_guidance",
    office,
    Column("resolution", Text, primary_key=True),
    Column("papers", Text, nullable=False),
)

# What a clerk has written for the public in place of a text of the register.
public_texts = Table(
    "public_text",
    office,
    Column("path", Text, primary_key=True),  # on the portal: /petitions/KN-0012
    Column("source", Text, primary_key=True),  # the digest of the text that it replaces
    Column("text", Text, nullable=False),
)

citizen_words.exempt(public_texts, "text")  # see `publishing/petitions/redaction.py`
citizen_words.copied(proofs, "title")
citizen_words.masked(proofs.c.attachment, Whose.FILE, "title")
