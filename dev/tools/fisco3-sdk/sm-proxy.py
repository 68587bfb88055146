"""Terminates SM TLS with the TASSL in the Java SDK's native library, and forwards each connection to a loopback port.

It loads a node's files with the calls of FISCO BCOS 3.16.4 (bcos-boostssl, ContextBuilder.cpp), and prints its own port.
Arguments: the JAR of bcos-sdk-jni, the node's conf directory, the port to forward to.
"""

import contextlib
import ctypes
import platform
import select
import socket
import sys
import tempfile
import threading
import zipfile

PEM = 1
REQUIRE_CLIENT_CERTIFICATE = 3

jar, conf, target = sys.argv[1:]
with zipfile.ZipFile(jar) as archive, tempfile.TemporaryDirectory() as folder:
    suffix = "-aarch64" if platform.machine() == "aarch64" else ""
    tassl = ctypes.CDLL(archive.extract(f"META-INF/native/libbcos-sdk-jni{suffix}.so", folder))
for name in ("TLS_server_method", "SSL_CTX_new", "SSL_new"):
    getattr(tassl, name).restype = ctypes.c_void_p

context = ctypes.c_void_p(tassl.SSL_CTX_new(ctypes.c_void_p(tassl.TLS_server_method())))
for function, file, last in (
    (tassl.SSL_CTX_use_certificate_file, "sm_ssl.crt", PEM),
    (tassl.SSL_CTX_use_PrivateKey_file, "sm_ssl.key", PEM),
    (tassl.SSL_CTX_use_enc_certificate_file, "sm_enssl.crt", PEM),
    (tassl.SSL_CTX_use_enc_PrivateKey_file, "sm_enssl.key", PEM),
    (tassl.SSL_CTX_load_verify_locations, "sm_ca.crt", None),
):
    if function(context, f"{conf}/{file}".encode(), last) != 1:
        sys.exit(f"TASSL rejects {file}")
tassl.SSL_CTX_set_cipher_list(context, b"ECC-SM4-SM3:ECDHE-SM4-SM3")
tassl.SSL_CTX_set_verify(context, REQUIRE_CLIENT_CERTIFICATE, None)


def forward(ssl, client, backend):
    buffer = ctypes.create_string_buffer(32768)
    while True:
        if client in select.select([client, backend], [], [])[0]:
            count = tassl.SSL_read(ssl, buffer, len(buffer))
            if count <= 0:
                return
            backend.sendall(buffer.raw[:count])
        else:
            data = backend.recv(len(buffer))
            if not data or tassl.SSL_write(ssl, data, len(data)) <= 0:
                return


def serve(client):
    with client:
        ssl = ctypes.c_void_p(tassl.SSL_new(context))
        tassl.SSL_set_fd(ssl, client.fileno())
        if tassl.SSL_accept(ssl) == 1:
            with socket.create_connection(("127.0.0.1", int(target))) as backend:
                forward(ssl, client, backend)
            tassl.SSL_shutdown(ssl)
        tassl.SSL_free(ssl)
        # Closing with unread data would reset the connection, and the client could miss the alert.
        with contextlib.suppress(OSError):
            client.shutdown(socket.SHUT_WR)
            while client.recv(4096):
                pass


with socket.create_server(("127.0.0.1", 0)) as listener:
    print(listener.getsockname()[1], flush=True)
    while True:
        threading.Thread(target=serve, args=(listener.accept()[0],), daemon=True).start()
