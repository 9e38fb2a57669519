"""The text of a resolution and what changes it. Nothing here reads or writes anything."""
