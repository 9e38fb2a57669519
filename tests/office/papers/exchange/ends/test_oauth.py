"""The gateway's token request, against Authlib's authorization server."""

from threading import Thread

import pytest
from authlib.integrations.flask_oauth2 import AuthorizationServer
from authlib.oauth2.rfc6749 import ClientMixin, grants
from flask import Flask, request
from werkzeug.serving import make_server

from office.papers.exchange.ends.oauth import OAuthClient
from office.papers.exchange.ends.port import Away
from office.papers.exchange.ends.transport import Server

SECRET = "a+secret/with=signs"


class Client(ClientMixin):
    def check_client_secret(self, client_secret):
        return client_secret == SECRET

    def check_endpoint_auth_method(self, method, endpoint):
        return method == "client_secret_basic"

    def check_grant_type(self, grant_type):
        return grant_type == "client_credentials"

    def get_allowed_scope(self, scope):
        return scope


@pytest.mark.slow
def test_authlib_issues_a_token_for_the_right_secret_only():
    app = Flask(__name__)
    issued = []
    authority = AuthorizationServer(
        app, {"app": Client()}.get, lambda token, _: issued.append((token, set(request.form)))
    )
    authority.register_grant(grants.ClientCredentialsGrant)
    app.post("/token")(authority.create_token_response)
    listener = make_server("127.0.0.1", 0, app)
    thread = Thread(target=listener.serve_forever, args=(0.01,))
    thread.start()
    try:
        server = Server(f"http://127.0.0.1:{listener.port}/token")
        value = OAuthClient(server, "app", SECRET).token("read:doc")
        with pytest.raises(Away, match="no_token"):
            OAuthClient(server, "app", "wrong").token("read:doc")
    finally:
        listener.shutdown()
        thread.join()
    ((token, fields),) = issued
    assert (token["access_token"], token["scope"]) == (value, "read:doc")
    assert fields == {"grant_type", "scope"}  # Authlib would overlook a second copy of the secret
