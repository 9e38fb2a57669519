"""Entered acts, and the stages, drafts and relations of all acts.

A column named `resolution` holds an act's key: see `entered_key`.
"""

from sqlalchemy import (
    JSON,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Integer,
    Table,
    Text,
    UniqueConstraint,
    false,
    true,
)

from db.tables import office
from office.kit.derived_columns import text_columns
from office.kit.doubles import listed_once

# Typed and imported acts of any issuer. A row with neither number nor file name is a proposal.
entered = Table(
    "resolution_entered",
    office,
    Column("id", Integer, primary_key=True),
    Column("title", Text, nullable=False),
    Column("notation", Text, nullable=False, index=True),
    Column("day", Date),
    Column("kind", Text, nullable=False, server_default="resolution", index=True),
    Column("issuer", Text, server_default=""),  # empty: this council; none: unknown
    Column("period_end", Date),  # the last day of a programme or plan
    Column("imported", Boolean, nullable=False, server_default=false()),  # else first typed
    Column("checked", Boolean, nullable=False, server_default=true()),
    Column("doubts", Text, nullable=False, server_default=""),  # codes, with spaces between
    Column("file_name", Text, nullable=False, server_default=""),
    Column("text_digest", Text, nullable=False, server_default="", index=True),
    Column("file", Text, ForeignKey("file.digest"), index=True),
    sqlite_autoincrement=True,
    info=listed_once("title", same=("notation", "day", "issuer")),
)

stages = Table(
    "resolution_stage",
    office,
    Column("id", Integer, primary_key=True),
    Column("resolution", Text, nullable=False),
    Column("stage", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("paper", Text, nullable=False),
    UniqueConstraint("resolution", "stage"),
    sqlite_autoincrement=True,
)

# A draft or report on its way to a session. Its pages are in `office.oversight.draft_board`.
drafts = Table(
    "session_draft",
    office,
    Column("id", Integer, primary_key=True),
    Column("proposal", ForeignKey(entered.c.id), index=True),  # if it has one, the title is there
    *text_columns("title", "kind", "state"),
    *text_columns("owner"),  # who accepts the files
    *text_columns("submitter", "committee"),  # by name
    Column("registered_on", Date),
    *text_columns("registered_by"),  # the paper
    Column("approved", Boolean, nullable=False, default=False),
    Column("decided_on", Date),  # by the Standing Committee, about the registration
    *text_columns("decided_by"),
    Column("session", Integer, index=True),
    *text_columns("item"),  # as 0.3.0 left it, and not read; see `draft_items.py`
    Column("notice", Integer),  # the outgoing paper that assigns the committee
    *text_columns("assigned_by"),  # its number, or that of a paper made elsewhere
    Column("to_ask", Boolean, nullable=False, default=False),  # its tasks are still to be given
    Column("postponed_on", Date),
    *text_columns("reason"),  # why it was postponed or withdrawn
    # The dossier from which its files are still to be copied.
    Column("former_session", Integer),
    *text_columns("former_item"),
    Column("seen_reports", JSON, nullable=False, default=[]),  # whose files were filed
    Column("seen_versions", JSON, nullable=False, default=[]),  # which complete no task any more
    sqlite_autoincrement=True,
)

links = Table(
    "resolution_link",
    office,
    Column("id", Integer, primary_key=True),
    Column("resolution", Text, nullable=False, index=True),
    Column("kind", Text, nullable=False),
    Column("state", Text, nullable=False, server_default="confirmed", index=True),
    Column("day", Date),  # none: when the one that acts takes effect
    Column("until", Date),  # the last day of a suspension or amendment, or of a part that ends
    # The other act as it is cited. It may be imported later.
    Column("notation", Text, nullable=False, index=True),
    Column("year", Integer, nullable=False),  # 0: unknown
    Column("issuer", Text, nullable=False, server_default=""),
    Column("issued_on", Date),
    Column("title", Text, nullable=False, server_default="", index=True),  # of a law
    Column("target", Text, nullable=False, server_default="", index=True),  # its key, once chosen
    Column("part", Text, nullable=False, server_default=""),  # "khoản 2 Điều 3"; empty: all of it
    Column("places", Text, nullable=False, server_default=""),  # see `encode_places`
    Column("origins", Text, nullable=False, server_default=""),  # see `encode_origins`
    Column("area", Text, nullable=False, server_default=""),  # "xã Vinh Phong"; empty: everywhere
    # A clerk's word on the other act's days: `STARTS`, `ENDS` or `KEEPS_DATES`. Empty: as read.
    Column("redates", Text, nullable=False, server_default=""),
    Column("new_day", Date),  # none with `ENDS`: it has no last day any more
    sqlite_autoincrement=True,
)

# The words from which a link was proposed. Not logged, so that they can be erased with their act.
link_passages = Table(
    "resolution_link_passage",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # the link's
    Column("text", Text, nullable=False),
)

# What the library has read in the text of a session's resolution. A clerk may remove either day.
own_readings = Table(
    "resolution_reading",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # the resolution's
    Column("expires", Date),  # the last day in force
    Column("period_end", Date),
    Column("doubts", Text, nullable=False, server_default=""),  # as in `entered`
)

# The library notes here, without a log, the outgoing papers that it reads as entered acts.
registered_acts = Table(
    "resolution_registered",
    office,
    Column("paper", Integer, primary_key=True, autoincrement=False),
    Column("act", Text, nullable=False),  # its key; empty unless it bears on force
)

# The library writes a `DateReading` with each text, without a log.
date_provisions = Table(
    "library_date_provisions",
    office,
    Column("act", Text, primary_key=True),
    Column("reading", JSON, nullable=False),
)

# The library writes it, without a log. Force needs it for the articles of a chapter.
# In the order of their ids, an act's passages are its whole text.
passages = Table(
    "library_passage",
    office,
    Column("id", Integer, primary_key=True),
    Column("act", Text, nullable=False, index=True),  # its key in the register
    Column("section", Integer, nullable=False),  # from 0; a long section has several passages
    Column("annex", Integer, nullable=False),
    Column("article", Text, nullable=False),
    Column("text", Text, nullable=False),  # a paragraph a line
    sqlite_autoincrement=True,
)
