"""Citizens' on-site reports, from the first photo to the reporter's verdict on the answer."""
