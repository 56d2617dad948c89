/* SPDX-License-Identifier: Apache-2.0 */
/** An application on a module path that lacks vertx-web. */
module app {
    requires io.gossip.cluster;
}
