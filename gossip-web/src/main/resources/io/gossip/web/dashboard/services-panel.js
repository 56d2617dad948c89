// SPDX-License-Identifier: Apache-2.0
/** The offered services, with their shards and providers. Hidden while there are none. */

import { byId, el, setText } from './dom.js';
import { count, plural, shorten } from './format.js';
import { nameOf } from './names.js';

const MAX_SHARDS = 200; // per service; further shards are only counted
const MAX_PROVIDERS = 200; // likewise
const MAX_VALUE_LENGTH = 200;

export class ServicesPanel {
  #model;
  #onChoose;
  #shown = '';
  #opened = new Set(); // the services whose providers are shown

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

  /** @returns {{type: string, live: number, shards: {name: string, live: number, dead: number}[], offers: object[]}[]} */
  #collect() {
    const types = new Map();
    for (const member of this.#model.members.values()) {
      if (member.state === 'left') continue;
      for (const offer of this.#model.offersOf(member)) {
        if (!types.has(offer.name)) types.set(offer.name, { shards: new Map(), offers: [] });
        const { shards, offers } = types.get(offer.name);
        const name = String(offer.shard ?? '');
        const shard = shards.get(name) ?? { name, live: 0, dead: 0 };
        shard[offer.ready ? 'live' : 'dead'] += 1;
        shards.set(name, shard);
        if (this.#opened.has(offer.name)) offers.push(describe(member, offer));
      }
    }
    const services = [...types].sort(byName).map(([type, { shards, offers }]) => {
      const sorted = [...shards.values()].sort((a, b) => isUnserved(b) - isUnserved(a) || Number(a.name) - Number(b.name));
      return { type, live: sorted.reduce((sum, shard) => sum + shard.live, 0), shards: sorted, offers };
    });
    // Outages come first, because a narrow screen shows only the top of the list.
    return services.sort((a, b) => b.shards.some(isUnserved) - a.shards.some(isUnserved));
  }

  #item({ type, live, shards, offers }) {
    const chips = el('div', { class: 'chips' });
    for (const shard of shards.slice(0, MAX_SHARDS)) chips.append(this.#chip(type, shard));
    if (shards.length > MAX_SHARDS) chips.append(el('span', { class: 'muted' }, `and ${count(shards.length - MAX_SHARDS)} more`));
    const toggle = { type: 'button', class: 'service-name', 'aria-expanded': String(this.#opened.has(type)), 'data-service': type, onclick: () => this.#toggle(type) };
    const providers = el('ul', { class: 'providers' }, ...offers.slice(0, MAX_PROVIDERS).map(providerItem));
    if (offers.length > MAX_PROVIDERS) providers.append(el('li', { class: 'muted' }, `and ${count(offers.length - MAX_PROVIDERS)} more`));
    return el('li', {}, el('button', toggle, type, el('span', {}, plural(live, 'provider'))), chips, providers);
  }

  #toggle(type) {
    if (!this.#opened.delete(type)) this.#opened.add(type);
    this.draw();
  }

  #chip(type, { name, live, dead }) {
    const text = name === '' ? 'all' : `shard ${name}`;
    const more = live > 1 ? ` × ${live}` : live === 0 ? ' · no provider' : '';
    const about = `${type} ${text}: ${live} ready${dead ? `, ${dead} not ready` : ''}. Show its members`;
    const chip = el('button', { type: 'button', class: live ? 'chip' : 'chip gone', title: about, 'data-service': `${type}/${name}` }, text + more);
    chip.addEventListener('click', () => this.#onChoose(name === '' ? type : `${type} / ${name}`));
    return chip;
  }
}

function describe(member, { address, shard, tls, paused, ready, metadata }) {
  const facts = [nameOf(member.id.node_id), shard !== undefined && `shard ${shard}`, tls && 'TLS', ready ? paused && 'paused' : 'not ready'];
  const entries = Object.entries(metadata).map(([key, value]) => `${key} = ${shorten(value, MAX_VALUE_LENGTH)}`);
  return { address, lines: [facts.filter(Boolean).join(' · '), ...entries] };
}

function providerItem({ address, lines }) {
  return el('li', {}, el('div', { class: 'mono' }, address), ...lines.map((line) => el('div', { class: 'muted' }, line)));
}

function isUnserved(shard) {
  return shard.live === 0;
}

function byName([a], [b]) {
  return a < b ? -1 : 1;
}
