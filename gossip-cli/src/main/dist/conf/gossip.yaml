# SPDX-License-Identifier: Apache-2.0
#
# Settings of a gossip node, read by: gossip node --config FILE
#
# Every key is the name of an option without its dashes. The environment (GOSSIP_SEED, ...) is stronger than this file, an
# option is stronger than both. The file is read again when it changes; what cannot be changed while the node runs is
# named in the log. What else there is: gossip config --schema; what is wrong with this file: gossip config --check FILE.

# Where HTTP and gossip (UDP) listen, and where other members reach this one.
#listen-addr: 0.0.0.0:8080
#gossip-addr: 0.0.0.0:7280
#advertise-addr: 192.0.2.7:7280

# Which cluster this is, and whom to ask first. A name stands for all its addresses.
#cluster-id: default-cluster
#seed:
#  - gossip-1.example:7280
#  - gossip-2.example:7280

# Who may take part: only members with the same secret. 'gossip secret new' prints one.
#secret-file: secrets

# With what this member signs its keys. 'gossip identity new FILE' makes it, and prints the trusted-signer for others.
#identity-key: identity.pem

# What this member offers (none: nothing), and its first keys.
#service: searcher
#shard: 3
#set:
#  version: 1.4.2

# How often it gossips, and how long silence is borne. Alike on all members, best.
#gossip-interval: 1s
#phi-threshold: 8.0
#dead-node-grace-period: 24h

# Who may use HTTP: files of tokens, one a line, and TLS. File names are relative to the folder of this file.
#read-token-file: tokens/readers
#write-token-file: tokens/writers
#tls-cert: tls/tls.crt
#tls-key: tls/tls.key

# When it says that it is ready without having met anybody.
#ready-timeout: 30s

# error, warn, info, debug, trace or off; LOGGER=LEVEL for single loggers.
#log: info
