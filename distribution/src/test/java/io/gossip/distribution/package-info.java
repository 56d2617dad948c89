/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Tests of the tarball, the manifests and the chart. The build runs no container engine or cluster, so these tests read
 * the files with Helm and the Kubernetes model classes.
 */
@NullMarked
package io.gossip.distribution;

import org.jspecify.annotations.NullMarked;
