"""The terms of the council, and who is a delegate on which days."""
