"""The examples of `/developers`. In the demo they run as they are."""

from __future__ import annotations

from dataclasses import dataclass

from chassis.config import demo_mode
from gateway.settings import GatewaySettings

_AUTHENTICATE = """\
CLIENT_ID={client}
CLIENT_SECRET={secret}
TOKEN=$(curl -sS "{base_url}/oauth/token" \\
  -u "$CLIENT_ID:$CLIENT_SECRET" -d grant_type=client_credentials \\
  | python3 -c 'import json,sys; r = json.load(sys.stdin)
print(r.get("access_token") or sys.exit(r))')

curl "{base_url}/api/v1/subscriptions" \\
  -H "Authorization: Bearer $TOKEN"
"""
_SUBSCRIBE = """\
curl "{base_url}/api/v1/subscriptions" \\
  -H "Authorization: Bearer $TOKEN" \\
  -H "Content-Type: application/json" -d '{{
  "name": "my-system",
  "delivery": "webhook",
  "url": "{receiver}/onehall",
  "filter": {{"types": ["case.submitted", "case.closed"]}}
}}'
"""
_RECEIVER = """\
# pip install standardwebhooks; python receive.py whsec_...
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

from standardwebhooks import Webhook

class Receiver(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        event = Webhook(sys.argv[1]).verify(body, self.headers)
        print(event, flush=True)
        self.send_response(204)
        self.end_headers()

HTTPServer(("127.0.0.1", 9999), Receiver).serve_forever()
"""
_TEST_EVENT = """\
curl -X POST "{base_url}/api/v1/subscriptions/my-system/test" \\
  -H "Authorization: Bearer $TOKEN"
"""
_SITE = """\
# pip install authlib flask requests; flask --app clinic run
import os

from authlib.integrations.flask_client import OAuth
from flask import Flask, url_for

app = Flask(__name__)
app.secret_key = os.urandom(32)
hall = OAuth(app).register(
    "hall",
    client_id=os.environ["CLIENT_ID"],
    client_secret=os.environ["CLIENT_SECRET"],
    server_metadata_url="{base_url}"
    "/.well-known/openid-configuration",
    client_kwargs={{
        "scope": "openid profile",
        "code_challenge_method": "S256",
    }},
)

@app.get("/")
def sign_in():
    return hall.authorize_redirect(url_for("callback", _external=True))

@app.get("/callback")
def callback():
    return hall.userinfo(token=hall.authorize_access_token())
"""


@dataclass(frozen=True, slots=True)
class Examples:
    first_request: str
    token: str
    subscribe: str
    receiver: str
    test_event: str
    discovery: str
    site: str


def make_examples(settings: GatewaySettings) -> Examples:
    base_url = settings.base_url
    client, secret = ("dept-civil-affairs", demo_mode.CLIENT_SECRET) if settings.is_demo else ("...", "...")
    receiver = "https://my-system.example" if settings.is_production else "http://127.0.0.1:9999"
    return Examples(
        first_request=f'curl "{base_url}/api/v1/items?limit=1" \\\n  -H "Accept-Language: en"\n',
        token=_AUTHENTICATE.format(base_url=base_url, client=client, secret=secret),
        subscribe=_SUBSCRIBE.format(base_url=base_url, receiver=receiver),
        receiver=_RECEIVER,
        test_event=_TEST_EVENT.format(base_url=base_url),
        discovery=f'curl "{base_url}/.well-known/openid-configuration"\n',
        site=_SITE.format(base_url=base_url),
    )
