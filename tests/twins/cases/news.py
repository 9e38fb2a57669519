"""News articles."""

from tests.twins.case import CLERK, Case


class DeletedArticle(Case):
    takes_back = ("/office/news/{id}/delete",)

    def do(self):
        self.page = self.send(CLERK, "/office/news/new", title=self.words)

    def take_back(self):
        self.send(CLERK, self.page.path, "/delete")
