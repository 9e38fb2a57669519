"""A session's documents that delegates and the public have had."""

from tests.twins.case import CLERK, Case
from tests.twins.chores import DOCUMENTS, issue_document, publish_session


class WithdrawnDocument(Case):
    takes_back = ("/office/sessions/{session}/documents/versions/{version}/withdraw",)

    def do(self):
        self.version = issue_document(self, "i41")

    def follow(self):
        publish_session(self)

    def take_back(self):
        self.send(CLERK, f"{DOCUMENTS}/versions/{self.version}/withdraw", "/withdraw")
