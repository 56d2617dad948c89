// SPDX-License-Identifier: Apache-2.0
/** The dashboard's model of the cluster: a snapshot that publications update. It uses neither the DOM nor the network. */

import { groups } from './groups.js';
import { History } from './history.js';
import { nameOf } from './names.js';
import { changesOf, servicesOf } from './service-model.js';

/** @typedef {{node_id: string, generation_id: number|bigint, gossip_advertise_addr: string}} Identity */
/**
 * @typedef {{service: string, shard?: number, shards?: number[], id: Identity, address: string|null, state: string, reason: string, provider: boolean,
 *     fault: boolean, bus?: boolean, tls: boolean, metadata: Object<string, string>}} Offer
 */

/** @param {Identity} id @returns {string} a unique key, because a node id cannot contain a line break */
export function keyOf(id) {
  return `${id.node_id}\n${id.generation_id}\n${id.gossip_advertise_addr}`;
}

/**
 * @param {Iterable<{id: Identity}>} members
 * @returns {Set<string>} the node ids that occur in more than one generation
 */
export function repeatedNames(members) {
  const seen = new Set();
  const repeated = new Set();
  for (const { id } of members) (seen.has(id.node_id) ? repeated : seen).add(id.node_id);
  return repeated;
}

/** @param {Identity} id @returns {string} the name of one generation, as in the log of a member */
function fullName(id) {
  return `${id.node_id}/${id.generation_id}@${id.gossip_advertise_addr}`;
}

/**
 * @template {{id: Identity, state: string}} T
 * @param {T[]} members with one node id or name
 * @returns {T|null} the one that the HTTP API takes it for: the live generation, or else the highest
 */
export function preferred(members) {
  return members.reduce((found, member) => (!found || isPreferred(member, found) ? member : found), null);
}

function isPreferred(one, other) {
  const live = one.state === 'live';
  return live === (other.state === 'live') ? one.id.generation_id >= other.id.generation_id : live;
}

/** One listed member. */
class Member {
  /** @param {Identity} id */
  constructor(id) {
    this.id = id;
    this.key = keyOf(id);
    this.state = 'dead';
    this.paused = false;
    this.since = null;
    this.zone = null;
    this.host = null;
    this.role = null;
    this.http = null;
    this.service = null;
    this.keys = 0;
    this.maxVersion = 0;
    this.lastGcVersion = 0;
    this.vitals = null;
    this.history = new History();
  }
}

export class ClusterModel {
  /** @type {Map<string, Member>} */
  members = new Map();
  clusterId = '';
  /** @type {Identity|null} */
  self = null;
  sequence = -1;
  /** When a key last changed, by the node's clock; null if that is not known. */
  changedAt = null;
  /** The offset of the node's clock from the browser's, in milliseconds. */
  clockOffset = 0;
  /** The phi threshold, derived from the node's vitals. */
  threshold = 8;
  /** @type {import('./service-model.js').Service[]} the worst first */
  services = [];
  /** @type {Offer[]|null} the node lists none until it has joined */
  #offers = null;
  /** @type {Map<string, Offer[]>} */
  #offersByMember = new Map();

  /** @param {{cluster_id: string, self: Identity}} cluster */
  setCluster(cluster) {
    this.clusterId = cluster.cluster_id;
    this.self = cluster.self;
  }

  /** @param {{sequence: number, members: object[]}} list replaces all members, but keeps their phi histories */
  setMembers(list) {
    const previous = this.members;
    this.members = new Map();
    for (const shown of list.members) {
      const key = keyOf(shown.id);
      const member = previous.get(key) ?? new Member(shown.id);
      member.state = shown.state;
      member.paused = shown.paused ?? false;
      member.since = shown.since_ms ?? null;
      member.zone = shown.zone ?? null;
      member.host = shown.host_name ?? null;
      member.role = shown.role ?? null;
      member.http = shown.http;
      member.service = shown.service;
      member.keys = shown.keys;
      member.maxVersion = shown.max_version;
      member.lastGcVersion = shown.last_gc_version;
      this.members.set(key, member);
    }
    this.sequence = list.sequence;
  }

  /** @param {Offer[]} offers replaces all offers @returns {Offer[]} those that have changed since the previous list */
  setOffers(offers) {
    const changes = changesOf(this.#offers ?? offers, offers);
    this.#offers = offers;
    this.#offersByMember = groups(offers, (offer) => keyOf(offer.id));
    this.services = servicesOf(offers);
    return changes;
  }

  /** @param {Member} member @returns {{service: string, shard?: number, shards?: number[]}[]} of a member that has left, only the key `service` is known */
  offersOf({ key, service }) {
    return this.#offersByMember.get(key) ?? (service ? [{ service: service.type, shard: service.sharded ? service.shard : undefined }] : []);
  }

  /** @param {number} since epoch milliseconds on the node's clock @returns {number} the elapsed milliseconds */
  age(since) {
    return Math.max(0, Date.now() + this.clockOffset - since);
  }

  /** @param {object[]} vitals of all members but the node itself */
  setVitals(vitals) {
    for (const shown of vitals) {
      const member = this.members.get(keyOf(shown.id));
      if (!member) continue;
      member.vitals = shown;
      member.history.push(shown.phi);
      if (shown.phi > 0 && shown.silence_ms > 0 && shown.detection_timeout_ms > 0 && shown.silence_ms > 200) {
        this.threshold = (shown.phi * shown.detection_timeout_ms) / shown.silence_ms;
      }
    }
  }

  /**
   * Applies one publication.
   *
   * @param {'members'|'keys'} type
   * @param {object} body
   * @returns {boolean} false after a sequence gap, for an unknown member or for a pause; the caller must then load a snapshot
   */
  apply(type, body) {
    if (type === 'keys' && body.changes.length) this.changedAt = body.time_ms;
    if (body.sequence <= this.sequence) return true;
    const complete = body.sequence === this.sequence + 1;
    this.sequence = body.sequence;
    return (type === 'members' ? this.#applyMembers(body) : this.#applyKeys(body)) && complete;
  }

  #applyMembers(body) {
    for (const id of body.joined) {
      if (!this.members.has(keyOf(id))) this.members.set(keyOf(id), new Member(id));
    }
    // A publication without changes stands for a pause, which only the list of members shows.
    let known = ['joined', 'alive', 'dead', 'left', 'removed'].some((list) => body[list].length);
    for (const state of ['alive', 'dead', 'left']) {
      for (const id of body[state]) {
        const member = this.members.get(keyOf(id));
        if (member) {
          member.state = state === 'alive' ? 'live' : state;
          member.paused = false;
          member.since = body.time_ms;
        } else known = false;
      }
    }
    for (const id of body.removed) this.members.delete(keyOf(id));
    return known;
  }

  #applyKeys(body) {
    const member = this.members.get(keyOf(body.node));
    if (!member) return false;
    member.maxVersion = body.max_version;
    member.lastGcVersion = body.last_gc_version;
    return true;
  }

  /** @param {Identity} id */
  isSelf(id) {
    return this.self !== null && keyOf(this.self) === keyOf(id);
  }

  /** @param {string} nodeId @returns {Member|null} the live generation, or else the highest */
  byNodeId(nodeId) {
    return this.#preferred((id) => id.node_id === nodeId);
  }

  /** @param {string} name a node id, a name as the page shows it, or a result of {@link selectorOf}; spaces may surround it @returns {Member|null} */
  byName(name) {
    const trimmed = name.trim();
    return this.byNodeId(name) ?? this.byNodeId(trimmed) ?? this.#preferred((id) => nameOf(id.node_id) === trimmed || fullName(id) === trimmed);
  }

  /** @param {Member} member @returns {boolean} whether its node id stands for another generation */
  hasSuccessor(member) {
    return this.byNodeId(member.id.node_id) !== member;
  }

  /** @param {Member} member @returns {string} the text by which {@link byName} finds exactly this generation */
  selectorOf(member) {
    return this.hasSuccessor(member) ? fullName(member.id) : member.id.node_id;
  }

  /** @param {string} name as for {@link byName} @returns {string} the name itself if it is unknown, so that the node reports that */
  nodeIdOf(name) {
    return this.byName(name)?.id.node_id ?? name.trim();
  }

  #preferred(matches) {
    return preferred([...this.members.values()].filter((member) => matches(member.id)));
  }

  /** @returns {{live: number, dead: number, left: number, keys: number}} */
  totals() {
    const totals = { live: 0, dead: 0, left: 0, keys: 0 };
    for (const member of this.members.values()) {
      totals[member.state] += 1;
      totals.keys += member.keys;
    }
    return totals;
  }
}
