#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A DNS server for the scripts: dns-server ADDRESS FILE. FILE has lines "NAME IPV4" and is read for each query."""
import socket
import struct
import sys

HEADER_BYTES, TYPE_A, RESPONSE, NO_SUCH_NAME = 12, 1, 0x8580, 3


def respond(query, records):
    labels, at = [], HEADER_BYTES
    while query[at]:
        labels.append(query[at + 1:at + 1 + query[at]].decode("ascii", "replace").lower())
        at += 1 + query[at]
    addresses = [address for name, address in records if name == ".".join(labels)]
    answers = addresses if struct.unpack_from("!H", query, at + 1)[0] == TYPE_A else []
    header = query[:2] + struct.pack("!5H", RESPONSE | (0 if addresses else NO_SUCH_NAME), 1, len(answers), 0, 0)
    return header + query[HEADER_BYTES:at + 5] + b"".join(
        struct.pack("!3HIH", 0xC000 | HEADER_BYTES, TYPE_A, 1, 0, 4) + socket.inet_aton(address) for address in answers)


server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind((sys.argv[1], 53))
print("listening", flush=True)
while True:
    packet, client = server.recvfrom(512)
    with open(sys.argv[2], encoding="ascii") as file:
        server.sendto(respond(packet, [line.split() for line in file]), client)
