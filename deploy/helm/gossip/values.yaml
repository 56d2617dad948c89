# SPDX-License-Identifier: Apache-2.0
#
# The default values of the gossip chart. See docs/operations/kubernetes.md for a guide.

# The number of members. Default: 3. One member is not highly available, and two cannot tell which of them is isolated by a network
# partition. Every member holds the whole cluster state, so more members add availability but not capacity.
replicas: 3

image:
  # The image name. Default: "gossip", as built from the Dockerfile. Add the registry to which you pushed it.
  repository: gossip
  # The image tag. Default: empty, which selects the chart's appVersion. A fixed tag does not follow upgrades of the chart.
  tag: ""
  # When the image is pulled. Default: IfNotPresent. "Always" picks up a moved tag, but needs the registry at every start.
  pullPolicy: IfNotPresent
  # The names of the Secrets that hold registry credentials. Default: none.
  pullSecrets: []

# The cluster id. Members with different ids reject each other. Default: empty, which selects "NAMESPACE.RELEASE". Set it to join
# members outside this release. Changing it splits the cluster until all pods have restarted. It is not an access control.
clusterId: ""

# The address at which other members reach a member. Default: the pod's IP address. If that is an IPv6 address, use
# "[$(POD_IP)]:7280". With an address in brackets, the members listen on IPv6.
advertiseAddress: "$(POD_IP):7280"

# Additional seed nodes as HOST:PORT, such as members outside this release. Default: none, so only the headless Service is a seed.
# With extra seeds, the network policy admits gossip from any source and allows all outgoing UDP and TCP. Those members need the secret.
extraSeeds: []

# Whether the pods use the network of their nodes, for members outside Kubernetes that cannot reach pod IPs. Default: false. It allows
# one member per node and needs the pod security level "privileged". Network policies do not apply.
hostNetwork: false

# Additional host names that HTTP clients may use, such as that of an Ingress. Default: none. The names of the chart's Services and
# of the pod are always allowed. Other names are rejected with status 403, which prevents DNS rebinding.
extraAllowedHosts: []

# The DNS domain of the Kubernetes cluster. Default: cluster.local. If it is wrong, HTTP requests that use the fully qualified name
# of a Service are rejected.
clusterDomain: cluster.local

# Additional options of "gossip node", each as --name=value: ["--gossip-interval=500ms"]. Default: none.
# docs/reference/settings.md lists the options. Changing them restarts the pods.
extraArgs: []

# Additional environment variables, as name: value. Default: none. They replace those that the chart sets, such as GOSSIP_LOG.
# Command-line options take precedence, so use the values above for addresses, seeds, allowed hosts and the cluster id.
env: {}

# The log level: error, warn, info, debug, trace or off. Default: info. "info,json" writes each line as a JSON object.
# The level debug adds key names, and trace adds every datagram, which produces a large log.
log: info

# How long a deleted pod keeps serving before its member leaves. Default: 5. If it is shorter than the time that the Services and
# load balancers need to stop routing to the pod, clients get refused connections. 0 removes the delay.
stopDelaySeconds: 5

# The name of a Secret with the keys "read" and "write", each of which holds one bearer token for HTTP per line. Default: empty, which
# selects NAME-tokens, where NAME is that of the StatefulSet. The first installation generates that Secret, and nothing changes or
# deletes it afterwards. "helm template" and Argo CD cannot see whether it exists, so with those, create a Secret and name it here.
tokenSecret: ""

# The name of a Secret with the key "secrets", which holds one secret from "gossip secret new" per line. It encrypts the traffic between
# members, and only members that have it can join. Default: empty, which selects NAME, and generates it like the tokens.
# Rust members need an open cluster: set env.GOSSIP_PLAIN to "send", which needs no secret.
gossipSecret: ""

persistence:
  # Whether a member keeps its own keys and its known peers across restarts. Default: false, so a restarted member loses the keys
  # that it wrote. It needs one PersistentVolumeClaim per pod. Kubernetes does not allow changing the claims of an existing StatefulSet.
  enabled: false
  # The size of each volume. Default: 1Gi.
  size: 1Gi
  # The StorageClass of the volumes. Default: empty, which selects the cluster's default class.
  storageClass: ""

# JVM options. Default: empty, which keeps those of the image: half of the memory limit for the heap, the serial collector, and an exit on
# OutOfMemoryError. A value replaces all of them, so repeat those that you want to keep (see the Dockerfile).
javaOptions: ""

# The container's resources. Default: 50m of CPU and 256Mi of memory. Raise the memory for a large cluster state.
# There is no CPU limit, because a throttled member sends its heartbeats late and can be declared dead.
resources:
  requests:
    cpu: 50m
    memory: 256Mi
  limits:
    memory: 256Mi

# The user and group id of a member. Default: 10001, as in the image. Use null to let the platform choose, as OpenShift requires.
user: 10001

disruptionBudget:
  # Whether to create a PodDisruptionBudget. Default: true. Without it, draining nodes can evict all members at the same time.
  enabled: true
  # How many members may be evicted at a time, as a number or a percentage. Default: 1. More makes drains faster, but leaves fewer
  # members to serve requests.
  maxUnavailable: 1

networkPolicy:
  # Whether to create a NetworkPolicy that limits gossip to this release's pods and HTTP to the namespace. Default: true. It takes
  # effect only if the network plugin enforces policies.
  enabled: true
  # Additional sources of HTTP requests, as NetworkPolicy peers. Default: none. They also need a token.
  # Example: [{namespaceSelector: {matchLabels: {name: monitoring}}}]
  httpFrom: []
  # The labels of the namespace that runs the cluster's DNS. Default: kube-system. An empty selector matches every namespace.
  # If the selector does not match, members cannot resolve their seed nodes.
  dnsNamespace:
    kubernetes.io/metadata.name: kube-system

# Annotations of the pods, for example for Prometheus or a service mesh. Default: none.
podAnnotations: {}

# Scheduling constraints, which are copied to the pod specification. Default: none. The chart already prefers to spread members over
# nodes. Strict constraints can leave pods pending, or put all members into one failure domain.
nodeSelector: {}
tolerations: []
affinity: {}
