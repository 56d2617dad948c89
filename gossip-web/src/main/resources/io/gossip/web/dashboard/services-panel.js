// SPDX-License-Identifier: Apache-2.0
/** The offered services, with the number of providers of each shard. Hidden while there are none. */

import { byId, el, setText } from './dom.js';
import { count, plural } from './format.js';

const MAX_SHARDS = 200; // per service; further shards are only counted

export class ServicesPanel {
  #model;
  #onChoose;
  #shown = '';

  /**
   * @param {import('./cluster-model.js').ClusterModel} model
   * @param {(text: string) => void} onChoose called when the user selects a service or shard
   */
  constructor(model, onChoose) {
    this.#model = model;
    this.#onChoose = onChoose;
  }

  draw() {
    if (!this.#model.self) return;
    const services = this.#collect();
    const image = JSON.stringify(services);
    if (image === this.#shown) return;
    this.#shown = image;
    const unserved = services.flatMap((service) => service.shards).filter(isUnserved).length;
    setText(byId('services-tally'), plural(services.length, 'service') + (unserved ? ` · ${plural(unserved, 'shard')} without a provider` : ''));
    byId('services').hidden = byId('services-link').hidden = services.length === 0;
    const focused = document.activeElement?.dataset?.service;
    byId('service-list').replaceChildren(...services.map((service) => this.#item(service)));
    if (focused) byId('service-list').querySelector(`[data-service="${CSS.escape(focused)}"]`)?.focus();
  }

  /** @returns {{type: string, live: number, shards: {name: string, live: number, dead: number}[]}[]} */
  #collect() {
    const types = new Map();
    for (const { service, state } of this.#model.members.values()) {
      if (!service || state === 'left') continue;
      if (!types.has(service.type)) types.set(service.type, new Map());
      const shards = types.get(service.type);
      const name = service.sharded ? String(service.shard) : '';
      const shard = shards.get(name) ?? { name, live: 0, dead: 0 };
      shard[state === 'live' ? 'live' : 'dead'] += 1;
      shards.set(name, shard);
    }
    const services = [...types].sort(byName).map(([type, shards]) => {
      const sorted = [...shards.values()].sort((a, b) => isUnserved(b) - isUnserved(a) || Number(a.name) - Number(b.name));
      return { type, live: sorted.reduce((sum, shard) => sum + shard.live, 0), shards: sorted };
    });
    // Outages come first, because a narrow screen shows only the top of the list.
    return services.sort((a, b) => b.shards.some(isUnserved) - a.shards.some(isUnserved));
  }

  #item({ type, live, shards }) {
    const chips = el('div', { class: 'chips' });
    for (const shard of shards.slice(0, MAX_SHARDS)) chips.append(this.#chip(type, shard));
    if (shards.length > MAX_SHARDS) chips.append(el('span', { class: 'muted' }, `and ${count(shards.length - MAX_SHARDS)} more`));
    return el('li', {}, el('div', { class: 'service-name' }, type, el('span', {}, `${count(live)} live`)), chips);
  }

  #chip(type, { name, live, dead }) {
    const text = name === '' ? 'all' : `shard ${name}`;
    const more = live > 1 ? ` × ${live}` : live === 0 ? ' · no provider' : '';
    const about = `${type} ${text}: ${live} live${dead ? `, ${dead} dead` : ''}. Show its members`;
    const chip = el('button', { type: 'button', class: live ? 'chip' : 'chip gone', title: about, 'data-service': `${type}/${name}` }, text + more);
    chip.addEventListener('click', () => this.#onChoose(name === '' ? type : `${type} / ${name}`));
    return chip;
  }
}

function isUnserved(shard) {
  return shard.live === 0;
}

function byName([a], [b]) {
  return a < b ? -1 : 1;
}
