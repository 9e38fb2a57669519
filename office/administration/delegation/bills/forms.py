"""The forms of a draft law and of a comment."""

from office.administration.delegation.bills.articles import Article
from office.kit.forms import DateField, Field, Form, Invalid, LongTextField, TextField
from office.kit.forms.fields import EMPTY_INPUTS


class ArticleField(Field):
    empty = None
    nothing = EMPTY_INPUTS

    def parse(self, raw_value: str) -> Article:
        if article := Article.parse(raw_value):
            return article
        raise Invalid(self, "bills.article_unreadable")


class BillForm(Form):
    title = TextField("bills.name", required=True, width=6, longest=300)
    addressee = TextField("bills.addressee", default="Ủy ban Thường vụ Quốc hội")
    due = DateField("bills.due", required=True, deadline=True)
    basis = TextField("bills.basis", width=6, longest=300)
    summary = LongTextField("bills.summary")


class CommentForm(Form):
    author = TextField("bills.author", required=True, width=4)
    article = ArticleField("bills.article", width=2)
    text = LongTextField("bills.text", required=True)
