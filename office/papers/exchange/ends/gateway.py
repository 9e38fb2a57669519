"""A province's LGSP gateway: the axis's operations behind OAuth2, on paths of its own.

`EdocEnd` has the operations; this adds routes, tokens and paging.
"""

from collections.abc import Iterator
from io import BytesIO
from uuid import uuid4

import msgspec

from office.papers.exchange.edxml.faults import LIMIT
from office.papers.exchange.ends.answers import Answer, Fields
from office.papers.exchange.ends.edoc import Call, EdocEnd, read_agencies, require_settings
from office.papers.exchange.ends.oauth import OAuthClient
from office.papers.exchange.ends.port import Agency, Away
from office.papers.exchange.ends.transport import Server

# Đắk Lắk's path and scope for each operation. The settings replace any of them.
ROUTES = {
    "sendEdoc": ("/guivb/1.0.0/sendEdoc", "read:docs"),
    "getReceivedEdocList": ("/dhvb/1.0.0/getReceivedEdocList", "read:doc"),
    "getEdoc": ("/dhvb/1.0.0/getEdoc", "read:doc"),
    "updateStatus": ("/guivb/1.0.0/updateStatus", "read:docs"),
    "getSentEdocList": ("/guivb/1.0.0/getSentEdocList", "read:docs"),
    "getAgenciesList": ("/dvlt/1.0.0/getAgenciesList", "Read:dvlt"),
    "registerAgencies": ("/dvlt/1.0.0/registerAgencies", "Read:dvlt"),
}
PAGE_SIZE = 1000
MAX_AGENCIES = 1_000_000


class GatewayEnd(EdocEnd):
    sent_id_parameter = "docid"

    def __init__(
        self,
        server: Server,
        organ: str,
        system_code: str,
        client: OAuthClient,
        limit: int = LIMIT,
        *,
        paths: str = "",
        scopes: str = "",
    ) -> None:
        super().__init__(server, organ, limit)
        self._system_code = system_code
        self._client = client
        self._paths = {name: path for name, (path, _) in ROUTES.items()} | _parse_pairs(paths)
        self._scopes = {name: scope for name, (_, scope) in ROUTES.items()} | _parse_pairs(scopes)

    def probe(self) -> int:
        """Count the waiting packages, and also get a token for sending, which has its own scope."""
        count = super().probe()
        self._client.token(self._scopes["sendEdoc"])
        return count

    def agencies(self) -> list[Agency]:
        return read_agencies(self._directory())

    def register(self, agency: Agency) -> None:
        fields = {
            "id": "",
            "pcode": agency.pcode,
            "code": agency.code,
            "name": agency.name,
            "email": agency.mail,
            "phone": agency.mobile,
            "fax": agency.fax,
        }
        self._ask(Call("registerAgencies", body=BytesIO(msgspec.json.encode(fields))))

    def _directory(self) -> Iterator[Fields]:
        """Yield the entries of the list of bodies, page by page.

        A gateway may give shorter pages than asked for, or the whole list each time.
        """
        offset = 0
        previous: list[str] = []
        while offset < MAX_AGENCIES:
            answer = self._ask(Call("getAgenciesList", query=f"limit={PAGE_SIZE}&offset={offset}"))
            page = list(answer.entries())
            codes = [entry.text("code") for entry in page]
            if not page or codes == previous:
                _require_complete(answer, offset)
                return
            yield from page
            offset += len(page)
            previous = codes
        raise Away("ends.garbled")

    def _post(self, server: Server, call: Call, limit: int) -> Answer:
        """Post a call with a token for its scope. After a 401, try once more with a new token."""
        require_settings(
            exchange_system_id=self._system_code,
            exchange_secret=self._client.secret,
            exchange_token_url=self._client.server.url,
        )
        scope = self._scopes[call.operation]
        answer = self._post_with(self._client.token(scope), server, call, limit)
        if answer.http_status == 401 and not answer.is_success:
            return self._post_with(self._client.token(scope, renew=True), server, call, limit)
        return answer

    def _post_with(self, token: str, server: Server, call: Call, limit: int) -> Answer:
        headers = {
            "Authorization": f"Bearer {token}",
            "SystemCode": self._system_code,
            **call.parameters,
        }
        if call.body:
            headers["Content-Type"] = call.content_type
        if call.operation == "sendEdoc":
            headers["X-lgsp-requestId"] = str(uuid4())
        path = "/" + self._paths[call.operation].strip("/")
        with server.post(path, headers, call.body or BytesIO(), query=call.query) as response:
            return Answer(response, limit, (token, self._client.secret, self._client.password))


def _require_complete(last: Answer, count: int) -> None:
    """Raise Away if the last page says that there are more bodies than we got."""
    total = last.text("total")
    if total.isdecimal() and count < float(total):
        raise Away("ends.garbled")


def _parse_pairs(setting: str) -> dict[str, str]:
    """Parse `sendEdoc=a, getEdoc=b`."""
    pairs = (item.partition("=") for item in setting.split(",") if item.strip())
    return {name.strip(): value.strip() for name, _, value in pairs}
