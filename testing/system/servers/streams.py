# SPDX-License-Identifier: Apache-2.0
"""Serves what a proxy can get wrong at the ports 9100 to 9102 of the loopback, and logs each DELETE, which it does not answer."""
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Streams(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        if self.path == "/events":
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\ndata: first\n\n")
            self.rfile.read()  # the stream stays open until the proxy leaves
        elif self.request_version == "HTTP/1.1" and (self.headers["Connection"], self.headers["Upgrade"]) == ("upgrade", "websocket"):
            self.wfile.write(b"HTTP/1.1 101 Switching Protocols\r\nConnection: upgrade\r\nUpgrade: websocket\r\n\r\n")
        else:
            self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\nhost " + self.headers["Host"].encode())
        self.close_connection = True

    def do_POST(self):
        self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n%d bytes" % len(self.rfile.read(int(self.headers["Content-Length"]))))
        self.close_connection = True

    def do_DELETE(self):
        print("DELETE", flush=True)
        self.close_connection = True


for port in range(9100, 9103):
    threading.Thread(target=ThreadingHTTPServer(("127.0.0.1", port), Streams).serve_forever).start()
print("listening", flush=True)
