"""Appends each line from a client to a file, and acknowledges it after fsync.

The acknowledgement is a token that identifies this process. After an I/O error the connection is
closed without one.
"""
import os
import socket
import sys
import threading

TOKEN = os.urandom(8).hex().encode() + b"\n"
LOCK = threading.Lock()


def serve(connection):
    with connection:
        try:
            for line in connection.makefile("rb"):
                with LOCK, open(sys.argv[1], "ab", buffering=0) as journal:
                    # The leading newline separates the record from one that was cut short.
                    journal.write(b"\n" + line)
                    os.fsync(journal.fileno())
                connection.sendall(TOKEN)
        except OSError as error:
            print(error, file=sys.stderr)


server = socket.create_server(("", 7000))
while True:
    threading.Thread(target=serve, args=(server.accept()[0],), daemon=True).start()
