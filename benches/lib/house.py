"""Servers on loopback for the role `house` to probe: a UPS and a website."""
import socketserver
import ssl
import subprocess
import threading


def start(folder: str) -> dict:
    """Starts the servers, and returns the role's configuration for them. No DNS server answers."""
    website = serve(Website, certificate(folder))
    return {"interval": "10s", "ups": [f"rack@127.0.0.1:{serve(Ups)}"],
            "network": {"gateway": "127.0.0.1", "internet": ["127.0.0.1"], "dns": ["127.0.0.1"]},
            "websites": [f"https://localhost:{website}", f"https://127.0.0.1:{website}"]}


class Ups(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        self.rfile.readline()
        self.wfile.write(b'BEGIN LIST VAR rack\nVAR rack ups.status "OL"\nVAR rack battery.charge "100"\nEND LIST VAR rack\n')


class Website(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        self.rfile.readline()
        self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")


def serve(handler: type, tls: ssl.SSLContext | None = None) -> int:
    """Starts a server on loopback. Returns its port."""
    server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler)
    if tls:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_address[1]


def certificate(folder: str) -> ssl.SSLContext:
    """A self-signed certificate for `localhost`."""
    names = ["-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost"]
    files = [f"{folder}/certificate.pem", f"{folder}/key.pem"]
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", *names,
                    "-out", files[0], "-keyout", files[1]], check=True, stderr=subprocess.DEVNULL)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(*files)
    return tls
