# SPDX-License-Identifier: Apache-2.0
#
# What testing/deployment/shop.sh needs to know to run the pod named $pod. The input is the list of live resources.

def all_of($kind): .items[] | select(.kind == $kind);
def named($kind; $name): all_of($kind) | select(.metadata.name == $name);
def pod: named("Pod"; $pod);
def container: pod.spec.containers[0];
def selects($labels): to_entries | all(.value == $labels[.key]);

# Resolves a port number or port name to the container's port number.
def port($port): if $port | type == "number" then $port else container.ports[] | select(.name == $port).containerPort end;

def variables:
  [named("ConfigMap"; container.envFrom[]?.configMapRef.name).data]
  + [pod as $self | container.env[]? | . as $variable
      | {(.name): (.value // ($self | getpath($variable.valueFrom.fieldRef.fieldPath | split("."))))}]
  | add // {};

# The directory of a volume. A claim has the same one in all pods.
def directory: .persistentVolumeClaim.claimName // "\($pod)-\(.name)";

# Lines "DIRECTORY MOUNT_PATH".
def mounts: container.volumeMounts[] as $mount | pod.spec.volumes[] | select(.name == $mount.name) | "\(directory) \($mount.mountPath)";

# Lines "FILE MODE BASE64".
def secret_files:
  (pod.spec.volumes[] | select(.secret)) as $volume
  | named("Secret"; $volume.secret.secretName).data as $data
  | ($volume.secret.items // ($data | keys | map({key: ., path: .})))[]
  | "\($volume | directory)/\(.path) \($volume.secret.defaultMode) \($data[.key])";

# "PORT PATH", without a path for a TCP probe.
def probe($kind): (container["\($kind)Probe"] | .httpGet // .tcpSocket) as $probe | "\(port($probe.port)) \($probe.path // "")";

# The names of the Services that select the pod.
def services: pod.metadata.labels as $labels | all_of("Service") | select(.spec.selector | selects($labels)).metadata.name;

# The pod's port to which a Service sends.
def target($service): port(named("Service"; $service).spec.ports[0].targetPort);

# Lines "PORT/PROTOCOL": what the network policies admit from another pod of the namespace.
def admitted($from):
  pod.metadata.labels as $labels | named("Pod"; $from).metadata.labels as $sender
  | all_of("NetworkPolicy").spec | select(.podSelector.matchLabels | selects($labels)).ingress[]
  | select(.from == null or any(.from[]; .podSelector and (.podSelector.matchLabels | selects($sender))))
  | .ports[] | "\(.port)/\(.protocol)";
