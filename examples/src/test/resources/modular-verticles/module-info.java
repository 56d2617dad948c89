/* SPDX-License-Identifier: Apache-2.0 */
module app {
    requires io.gossip.eventbus;
    requires io.gossip.web;
}
