// SPDX-License-Identifier: Apache-2.0
/** The cluster at a glance. */

import { byId, setAttribute, setName, setText, visible } from './dom.js';
import { count, duration, plural } from './format.js';
import { nameOf } from './names.js';

export class OverviewPanel {
  #model;
  #agreement;

  /** @param {import('./cluster-model.js').ClusterModel} model @param {import('./agreement.js').Agreement} agreement */
  constructor(model, agreement) {
    this.#model = model;
    this.#agreement = agreement;
  }

  draw(now) {
    if (!this.#model.self) return;
    const totals = this.#model.totals();
    const listed = this.#model.members.size;
    setText(byId('live-count'), count(totals.live));
    const live = (role) => [...this.#model.members.values()].filter((member) => member.state === 'live' && member.role === role).length;
    setText(byId('live-note'), live('lite') ? `${count(live('data'))} data, ${count(live('lite'))} lite` : `of ${plural(listed, 'member')} listed`);
    setText(byId('dead-count'), count(totals.dead));
    setText(byId('left-count'), count(totals.left));
    for (const state of ['live', 'dead', 'left']) setAttribute(byId(`${state}-tile`), 'data-tone', totals[state] ? state : '');
    setText(byId('key-count'), count(totals.keys));
    const { changedAt } = this.#model;
    setText(byId('key-note'), changedAt === null ? 'no changes seen yet' : `last change ${duration(this.#model.age(changedAt))} ago`);
    this.#drawAgreement(now);
    setText(byId('cluster-id'), this.#model.clusterId);
    setName(byId('self-id'), nameOf(this.#model.self.node_id));
    setAttribute(byId('self-id'), 'title', `${this.#model.self.node_id} at ${this.#model.self.gossip_advertise_addr}`);
    document.title = `${visible(this.#model.clusterId)}: ${totals.live} live${totals.dead ? `, ${totals.dead} dead` : ''} · gossip`;
  }

  #drawAgreement(now) {
    const { figure, note, tone } = this.#agreement.summary(now);
    setText(byId('agreement'), figure);
    setText(byId('agreement-note'), note);
    setAttribute(byId('agreement-note'), 'title', note);
    setAttribute(byId('convergence'), 'data-tone', tone);
  }
}
