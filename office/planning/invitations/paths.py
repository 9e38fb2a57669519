"""The addresses of a meeting's pages."""

MEETINGS = "/office/meetings"
OWN = "/my/invitations"
LINKED = "/invitation"
