# SPDX-License-Identifier: Apache-2.0
#
# The checks of testing/deployment/control-plane.sh. The input is the list of live resources, $wanted holds the applied manifests, and $previous
# holds the live resources before they were applied. The output is one line per fault.

def containers: .[] | select(.kind == "StatefulSet") | .spec.template.spec.containers[];
def protocol: .protocol // "TCP";
def option($name): .args[] | select(startswith("--\($name)=")) | capture("(?<port>[0-9]+)$").port | tonumber;

# The ports on which a container listens for other members.
def member_ports:
  {port: option("gossip-addr"), protocol: "UDP"},
  {port: option("peer-port"), protocol: "TCP"};

# Resolves a port number or port name to the container's port numbers.
def resolve($container; $protocol):
  . as $port | if type == "number" then . else $container.ports[]? | select(.name == $port and protocol == $protocol).containerPort end;

def declared_ports:
  [ (containers | .ports[]? | "container \(.name) \(.containerPort)/\(protocol)"),
    (.[] | select(.kind == "Service") | .metadata.name as $service | .spec.ports[] | "\($service) \(.name) \(.port)/\(protocol)")
  ] | sort;

.items as $live
| ($live | containers) as $current
| ($live[] | select(.kind == "NetworkPolicy").spec) as $policy
| (
    select(($live | declared_ports) != ($wanted | declared_ports))
    | "the ports \($live | declared_ports) differ from the manifest's \($wanted | declared_ports)"
  ), (
    select([$live | containers] | length != 1) | "the pod has more than one container"
  ), (
    $current.env | group_by(.name)[] | select(length > 1) | "the variable \(.[0].name) is set twice"
  ), (
    $current.args[] | select(test("<nil>|<no value>")) | "a value is missing in \(.)"
  ), (
    ($current, ($previous[0].items | containers)) as $container
    | (
        ($container | member_ports) as $port
        | ("ingress", "egress") as $direction
        | select(any($policy[$direction][0].ports[] | select(protocol == $port.protocol).port | resolve($container; $port.protocol);
            . == $port.port) | not)
        | "the \($direction) policy blocks \($port.port)/\($port.protocol) of \($container.image)"
      ), (
        $live[] | select(.kind == "Service").spec.ports[] | select(.name == "gossip" or .name == "http")
        | select(protocol as $protocol | [.targetPort | resolve($container; $protocol)] == [])
        | "the Service port \(.name) has no target in \($container.image)"
      )
  )
