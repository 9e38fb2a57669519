"""A lead body answers its cases, and the centre checks each answer before it is published."""
