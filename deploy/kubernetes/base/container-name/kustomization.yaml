# SPDX-License-Identifier: Apache-2.0
#
# Renames the container from "gossip" to "gossip-member" in the output of kustomize. Patches still refer to it as "gossip".
#
# Overlays depend on the first name. Running StatefulSets have the second, and a patch with the wrong name would add a container.
#
# The new name is a name reference, because kustomize resolves those last, after the patches of all overlays.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - name.yaml
nameSuffix: -member
configurations:
  - reference.yaml
