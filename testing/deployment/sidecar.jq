# SPDX-License-Identifier: Apache-2.0
#
# Turns the resources of deploy/sidecar/reports.yaml into those of the test: every container gets $image, the server is Reports.java,
# and ServiceCaller.java runs as the Service "caller".
def java(arguments): {
  image: $image,
  command: (["/opt/gossip/runtime/bin/java", "-Xmx96m", "-cp", "/opt/gossip/lib/gossip.jar:/classes"] + arguments),
  volumeMounts: [{name: "classes", mountPath: "/classes"}, {name: "server-tmp", mountPath: "/tmp"}]
};

def caller:
  .metadata = {name: "caller"}
  | .spec.replicas = 1
  | .spec.selector.matchLabels = {app: "caller"}
  | .spec.template.metadata.labels = {app: "caller"}
  | .spec.template.spec |= (
      del(.initContainers)
      | .containers[0] |= (
          del(.lifecycle) + java(["ServiceCaller", "0.0.0.0"])
          | .name = "caller"
          | .readinessProbe.httpGet.port = 8080
          | .volumeMounts += [{name: "secrets", mountPath: "/run/secrets/gossip"}]
          | .env = [
              {name: "GOSSIP_CLUSTER_ID", value: "shop"},
              {name: "GOSSIP_SEED", value: "gossip-seeds:7280"},
              {name: "GOSSIP_SECRET_FILE", value: "/run/secrets/gossip/secrets"}]));

[.[] | if .kind == "List" then .items[] else . end]
| map(
    if .kind == "Deployment" then
      .spec.template.spec |= (
        .initContainers[0].image = $image
        | .containers[0] += java(["Reports"])
        | .volumes += [{name: "classes", configMap: {name: "sidecar-classes"}}, {name: "server-tmp", emptyDir: {}}])
      | ., caller
    else . end)
| {apiVersion: "v1", kind: "List", items: (. + [
    {apiVersion: "v1", kind: "Service", metadata: {name: "caller"}, spec: {selector: {app: "caller"}, ports: [{port: 8080}]}}])}
