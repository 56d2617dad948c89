# SPDX-License-Identifier: Apache-2.0
#
# A sample configuration for "gossip node --config FILE". The values are examples, and each comment gives the default.
#
# Each key is the name of a command-line option without its leading dashes. Options override environment variables, such as
# GOSSIP_SEED, which override this file. Relative paths are resolved against the directory of this file. A running member reloads
# the file when it changes, and logs the settings that need a restart.
#
# "gossip config" lists all settings, "gossip config --schema" prints their JSON Schema, and "gossip config --check FILE"
# validates this file.

# The address of the HTTP API. Default: 127.0.0.1:10000. Beyond the loopback, it needs a token (see below).
#listen-addr: 0.0.0.0:8080

# The UDP address for gossip. Default: derived from listen-addr or from the route to a seed node, otherwise 127.0.0.1:10000.
# Beyond the loopback, it needs secret-file.
#gossip-addr: 0.0.0.0:7280

# The address at which other members reach this one. Default: the gossip address or, if that is a wildcard, the address that routes
# to a seed node. Set it behind NAT. If it is wrong, other members cannot contact this one.
#advertise-addr: 192.0.2.7:7280

# The name of the cluster. Members with different ids reject each other. Default: default-cluster. A unique id keeps clusters from
# merging by accident, but it is not an access control.
#cluster-id: default-cluster

# The seed nodes, which this member contacts to join the cluster. A host name stands for all its addresses. Default: none, so the
# member waits to be contacted. List several, so that it can join while one is down.
#seed:
#  - gossip-1.example:7280
#  - gossip-2.example:7280

# A file of shared secrets, one per line, which "gossip secret new" generates. Traffic between members is then encrypted, and only
# members with the secret can join, which excludes Rust members. Default: none, so the member starts only on the loopback.
# A cluster with Rust members sets "plain: send" instead, and is then open to anyone who can reach it.
#secret-file: secrets

# The Ed25519 private key with which this member signs its state. Default: none, so the state is unsigned. "gossip identity new FILE"
# creates the key and prints the trusted-signer value. Signatures protect the state only on members that set that value.
#identity-key: identity.pem

# The service that this member announces for service discovery, or "none".
# Default: api_gateway for a member on the loopback that has no offer, and otherwise none.
#service: searcher

# The shard of that service. Default: 0.
#shard: 3

# Servers beside this member, which it offers while their checks pass. Default: none.
#offer:
#  reports: http://:9100/health+version=2

# The keys that this member publishes at startup. Default: none. They are replicated to every member, so keep them small.
#set:
#  version: 1.4.2

# The time between gossip rounds. Default: 1s. A shorter interval detects failures and repairs lost updates sooner, but costs more
# traffic and CPU time. Use the same value on all members for this setting and the next two.
#gossip-interval: 1s

# The suspicion level above which a member is declared dead. Default: 8.0. A higher threshold tolerates longer pauses and more
# packet loss, but detects failures later.
#phi-threshold: 8.0

# How long a dead member stays in the member list. Default: 24h. A longer period keeps its keys available for longer, but costs
# memory and digest space if members are replaced often.
#dead-node-grace-period: 24h

# Files of bearer tokens for the HTTP API, one token per line. Read tokens can read, and write tokens can read and write. If either
# file is set, clients need a token. Default: none, so the API starts only on the loopback, where every process of the
# machine can read and write.
#read-token-file: tokens/readers
#write-token-file: tokens/writers

# The PEM certificate chain and private key for HTTPS. Default: none, so requests and their tokens are sent unencrypted.
#tls-cert: tls/tls.crt
#tls-key: tls/tls.key

# How long the member waits for a peer before it reports ready without one. Default: no limit. A member whose seeds resolve
# only to itself needs no timeout. With one, a member that is cut off becomes ready too.
#ready-timeout: 30s

# The log level: error, warn, info, debug, trace or off. Add LOGGER=LEVEL for a single logger or "json" for JSON lines, separated by
# commas. Default: info. The level debug adds key names, and trace adds every datagram, which produces a large log.
#log: info
