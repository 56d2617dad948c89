# SPDX-License-Identifier: Apache-2.0
#
# Starts a cluster of five members:   docker compose -f deploy/docker/docker-compose.yml up --build --wait
# Their HTTP APIs are on ports 8081 to 8085, and need a token: see docs/operations/installation.md. On "down", the members leave gracefully.
name: gossip

x-environment: &environment
  # The members listen on the private Compose network. The ports below are published only on the host's loopback interface.
  GOSSIP_LISTEN_ADDR: 0.0.0.0:8080
  GOSSIP_GOSSIP_ADDR: 0.0.0.0:7280
  GOSSIP_CLUSTER_ID: compose
  GOSSIP_SEED: gossip-1:7280,gossip-2:7280
  GOSSIP_SECRET_FILE: /run/secrets/gossip/secrets
  GOSSIP_READ_TOKEN_FILE: /run/secrets/gossip/read-token
  GOSSIP_WRITE_TOKEN_FILE: /run/secrets/gossip/write-token
  GOSSIP_ALLOWED_HOST: localhost,gossip-1,gossip-2,gossip-3,gossip-4,gossip-5

x-member: &member
  # There is no image name, because parallel builds of one tag collide. The services share the layers of their images.
  build:
    context: ../..
  command: [node]
  depends_on:
    credentials:
      condition: service_completed_successfully
  volumes:
    - credentials:/run/secrets/gossip:ro
  healthcheck:
    test: [CMD, /opt/gossip/healthcheck, /health/ready]
    interval: 2s
    timeout: 4s
    retries: 15
    start_period: 20s
  read_only: true
  tmpfs:
    # Netty unpacks its native library into /tmp and loads it from there.
    - /tmp:exec,mode=1777,size=64m
  cap_drop: [ALL]
  security_opt:
    - no-new-privileges:true
  mem_limit: 256m
  stop_grace_period: 25s
  restart: on-failure

volumes:
  credentials:

services:
  # Generates the secret and the tokens at the first start, and exits. They are kept until "down --volumes".
  credentials:
    build:
      context: ../..
    entrypoint: [bash, -euo, pipefail, -c]
    command:
      - |
        umask 077
        for file in secrets read-token write-token; do
          [[ -s $$file ]] || head -c 36 /dev/urandom | base64 >$$file
        done
    # A new volume gets the owner of this directory of the image, who is the members' user.
    working_dir: /var/lib/gossip
    volumes:
      - credentials:/var/lib/gossip
    healthcheck:
      disable: true
    network_mode: none
    read_only: true
    cap_drop: [ALL]
    security_opt:
      - no-new-privileges:true
  gossip-1:
    <<: *member
    environment:
      <<: *environment
      GOSSIP_NODE_ID: gossip-1
      GOSSIP_ADVERTISE_ADDR: gossip-1:7280
    ports: ["127.0.0.1:8081:8080"]
  gossip-2:
    <<: *member
    environment:
      <<: *environment
      GOSSIP_NODE_ID: gossip-2
      GOSSIP_ADVERTISE_ADDR: gossip-2:7280
    ports: ["127.0.0.1:8082:8080"]
  gossip-3:
    <<: *member
    environment:
      <<: *environment
      GOSSIP_NODE_ID: gossip-3
      GOSSIP_ADVERTISE_ADDR: gossip-3:7280
    ports: ["127.0.0.1:8083:8080"]
  gossip-4:
    <<: *member
    environment:
      <<: *environment
      GOSSIP_NODE_ID: gossip-4
      GOSSIP_ADVERTISE_ADDR: gossip-4:7280
    ports: ["127.0.0.1:8084:8080"]
  gossip-5:
    <<: *member
    environment:
      <<: *environment
      GOSSIP_NODE_ID: gossip-5
      GOSSIP_ADVERTISE_ADDR: gossip-5:7280
    ports: ["127.0.0.1:8085:8080"]
