"""Citizens' letters: the council guides, transfers and monitors them, and never decides one.

A writer is the citizen who sent a letter. A protected writer's identity is secret, usually because
they denounce somebody: seeing it takes a personal permit and a reason, and is logged as a look. To
mask is to replace a person's name and details in a text with a placeholder. A letter's class
(`kind`) is complaint, denunciation, feedback or mixed. A step is one recorded action on a letter,
such as a transfer, and its course is all its steps. A step's paper is void once it is annulled, or
withdrawn before it got a number. A limit is a legal time limit, stored in the `due` columns.
"""
