// SPDX-License-Identifier: Apache-2.0
/**
 * The names by which the page shows members. A generated node id says nothing to a reader, so the name of the host or pod
 * replaces it. A node id that an operator has chosen stays.
 */

const GENERATED = /server:\S+?:\d+-[a-z]+-[a-z]+-[a-z]+/g;

let names = new Map();

/** @param {Iterable<{id: {node_id: string, gossip_advertise_addr: string}, host: string|null}>} members all listed members */
export function learnNames(members) {
  const named = [...members].filter(({ id, host }) => host && id.node_id.startsWith('server:'));
  const portOf = (id) => id.gossip_advertise_addr.split(':').at(-1);
  const ports = new Map();
  for (const { id, host } of named) ports.set(host, (ports.get(host) ?? new Set()).add(portOf(id)));
  names = new Map(named.map(({ id, host }) => [id.node_id, ports.get(host).size > 1 ? `${host}:${portOf(id)}` : host]));
}

/** @param {string} nodeId */
export function nameOf(nodeId) {
  return names.get(nodeId) ?? nodeId;
}

/** @param {string} message a sentence that may contain node ids */
export function withNames(message) {
  return message.replace(GENERATED, nameOf);
}
