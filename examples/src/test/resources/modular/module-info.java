/* SPDX-License-Identifier: Apache-2.0 */
/** An application on the module path. It gets consistent data without requiring that module. */
module app {
    requires io.gossip.cluster;
    requires io.gossip.messaging;
    requires io.gossip.web;
}
