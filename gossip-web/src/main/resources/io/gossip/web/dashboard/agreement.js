// SPDX-License-Identifier: Apache-2.0
/**
 * Checks whether the cluster has converged. A member's own view cannot show that, so this asks the node to compare its
 * view with those of other members, one at a time and only while the page is visible.
 */

import { ApiError, api } from './api.js';
import { plural } from './format.js';
import { nameOf } from './names.js';

const FIRST_ROUND_MILLIS = 1_000; // the interval until the first few members have been compared
const LATER_MILLIS = 10_000;
const QUICK_COMPARISONS = 8;
const QUICK_UP_TO_MEMBERS = 200; // a response grows with the number of members
const FRESH_MILLIS = 150_000;
const UNREACHABLE_MILLIS = 60_000;

export class Agreement {
  #model;
  #results = new Map();
  #disabledReason = '';

  /** @param {import('./cluster-model.js').ClusterModel} model */
  constructor(model) {
    this.#model = model;
  }

  /** Compares with one member after another while the page is open. */
  start() {
    const again = async () => {
      if (!document.hidden && this.#model.self && !this.#disabledReason) await this.#compareNext();
      setTimeout(again, this.#pause());
    };
    setTimeout(again, FIRST_ROUND_MILLIS);
  }

  /** Discards all results, because a comparison that failed may succeed with a new token. */
  forget() {
    this.#results.clear();
    this.#disabledReason = '';
  }

  /** @returns {{figure: string, note: string, tone: string}} */
  summary(now) {
    const fresh = [...this.#results].filter(([key, result]) => {
      return result.diff && now - result.at < FRESH_MILLIS && this.#model.members.get(key)?.state === 'live';
    });
    if (this.#disabledReason) return { figure: '–', note: this.#disabledReason, tone: '' };
    if (!fresh.length) return { figure: '–', note: this.#emptyReason(), tone: '' };
    const behind = fresh.filter(([, result]) => result.diff.differing > 0);
    const agreeing = fresh.length - behind.length;
    const note = behind.length
      ? `${plural(behind[0][1].diff.differing, 'member')} seen differently by ${nameOf(behind[0][1].nodeId)}`
      : `${plural(fresh.length, 'member')} compared, all agree`;
    return { figure: `${agreeing} of ${fresh.length}`, note, tone: behind.length ? 'left' : 'live' };
  }

  #emptyReason() {
    const others = this.#others();
    if (!others.length) return 'no other live member';
    const compared = others.filter((member) => this.#results.has(member.key)).length;
    return compared < Math.min(others.length, QUICK_COMPARISONS) ? 'comparing with other members' : 'no other member can be queried';
  }

  #others() {
    return [...this.#model.members.values()].filter((member) => member.state === 'live' && !this.#model.isSelf(member.id));
  }

  #pause() {
    const small = this.#model.members.size <= QUICK_UP_TO_MEMBERS;
    const pending = this.#others().length > this.#results.size && this.#results.size < QUICK_COMPARISONS;
    return small && pending ? FIRST_ROUND_MILLIS : LATER_MILLIS;
  }

  async #compareNext() {
    const now = performance.now();
    for (const key of this.#results.keys()) if (!this.#model.members.has(key)) this.#results.delete(key);
    const waiting = (member) => {
      const result = this.#results.get(member.key);
      return !result ? -1 : result.diff || now - result.at > UNREACHABLE_MILLIS ? result.at : Infinity;
    };
    let next = null;
    for (const member of this.#others()) if (waiting(member) < (next ? waiting(next) : Infinity)) next = member;
    if (!next) return;
    const result = { nodeId: next.id.node_id, diff: null, at: now };
    try {
      if (next.http) result.diff = await api.diff(next.id.node_id);
    } catch (failure) {
      if (failure instanceof ApiError && [401, 403, 405].includes(failure.status)) this.#disabledReason = failure.message;
    }
    result.at = performance.now();
    this.#results.set(next.key, result);
  }
}
