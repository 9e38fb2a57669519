"""Citizens' on-site reports, from the first photo to the reporter's verdict on the answer.

A stored report is a case, and a step is an entry in its history. The centre is the staff who screen
reports (approve the text and choose who answers) and check the answers. The lead is the body that
must answer, from an account or through a link: a secret URL for one case. An answer is proven by an
approved photo or by the verdict of the first reporter, whom `decides` marks. A look is a logged
viewing of a reporter's identity, and `seal` is the key that encrypts contacts and signs links.
"""
