"""Prints each event that a webhook receives. The argument is the webhook's secret."""

import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

from standardwebhooks import Webhook


class Receiver(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        print(Webhook(sys.argv[1]).verify(body, self.headers), flush=True)
        self.send_response(204)
        self.end_headers()


HTTPServer(("127.0.0.1", 9999), Receiver).serve_forever()
