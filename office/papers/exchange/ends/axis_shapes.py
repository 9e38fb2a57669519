"""The JSON of our own exchange protocol, which its client and its servers share."""

from msgspec import Struct


class Answer[Data](Struct):
    data: Data


class Failure(Struct):
    error: str


class Delivery(
    Struct, frozen=True, rename={"id": "docId", "sender": "from", "kind": "messagetype"}
):
    """The server's entry for one package and one recipient."""

    id: str
    sender: str = ""
    to: str = ""
    kind: str = ""
    status: str = ""
