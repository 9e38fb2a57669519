"""The first-run guide at `/office/setup`, which leads through other slices' pages.

While it runs, the office's layout links back to it, so those pages need no link of their own. One
that has finished its step redirects to `first_run.guide_or(auth, roles, usual_path)`.
"""
