// SPDX-License-Identifier: Apache-2.0
/** The services, the worst first. Below each are its offers that need attention, or all once it is opened. Hidden while there are none. */

import { byId, debounce, el, setText } from './dom.js';
import { count, plural, shardsOf, shorten, toneOf } from './format.js';
import { nameOf } from './names.js';
import { placeOf } from './service-model.js';

const MAX_SERVICES = 300; // further ones are only counted, and found by the filter
const MAX_OFFERS = 200; // of a service that is opened; likewise for its shards
const MAX_CLOSED_OFFERS = 3;
const MAX_CLOSED_SHARDS = 8;
const MAX_VALUE_LENGTH = 200;

export class ServicesPanel {
  #model;
  #onChoose;
  #shown = '';
  #opened = new Set(); // the services whose offers are all shown

  /**
   * @param {import('./cluster-model.js').ClusterModel} model
   * @param {(text: string) => void} onChoose called when the user selects a service or shard
   */
  constructor(model, onChoose) {
    this.#model = model;
    this.#onChoose = onChoose;
    byId('service-filter').addEventListener('input', debounce(() => this.draw(), 100));
    byId('service-filter').addEventListener('change', () => this.draw());
  }

  draw() {
    const all = this.#model.services;
    const text = byId('service-filter').value.trim().toLowerCase();
    const found = all.filter(({ name, state }) => `${name} ${state}`.toLowerCase().includes(text));
    const listed = found.slice(0, MAX_SERVICES).map((service) => this.#describe(service));
    byId('services').hidden = byId('services-link').hidden = all.length === 0;
    byId('services-empty').hidden = listed.length > 0;
    setText(byId('services-tally'), tally(all, listed.length));
    const image = JSON.stringify(listed);
    if (image === this.#shown) return; // redrawing would clear the user's selection
    this.#shown = image;
    const focused = document.activeElement?.dataset?.service;
    byId('service-list').replaceChildren(...listed.flatMap((service) => this.#rows(service)));
    if (focused) byId('service-list').querySelector(`[data-service="${CSS.escape(focused)}"]`)?.focus({ preventScroll: true });
  }

  /** Reduces a service to what is shown of it. */
  #describe({ name, state, ready, total, shards, offers }) {
    const isOpen = this.#opened.has(name);
    const unserved = new Set(shards.filter((shard) => shard.providers === 0).map((shard) => shard.name));
    const needsAttention = (offer) => (offer.state === 'dead' ? shardsOf(offer).some((shard) => unserved.has(shard)) : offer.state !== 'ready');
    return {
      name,
      state,
      isOpen,
      readiness: total ? `${count(ready)} of ${count(total)} ready` : 'none ready',
      shards: first(shards, isOpen ? MAX_OFFERS : MAX_CLOSED_SHARDS, (shard) => shard),
      offers: isOpen ? first(offers, MAX_OFFERS, describeOffer) : first(offers.filter(needsAttention), MAX_CLOSED_OFFERS, describeOffer),
    };
  }

  #rows({ name, state, isOpen, readiness, shards, offers }) {
    const toggle = el('button', { type: 'button', class: 'service-name', 'aria-expanded': String(isOpen), 'data-service': name, onclick: () => this.#toggle(name) }, name);
    const chips = el('div', { class: 'chips' }, ...shards.items.map((shard) => this.#chip(name, shard)));
    if (shards.more) chips.append(el('span', { class: 'muted' }, shards.more));
    const rows = [row('service', state, toggle, readiness, chips), ...offers.items.map(offerRow)];
    if (offers.more) rows.push(el('tr', { class: 'offer' }, el('td'), el('td', { class: 'c-offered muted', colspan: '3' }, offers.more)));
    return rows;
  }

  #toggle(name) {
    if (!this.#opened.delete(name)) this.#opened.add(name);
    this.draw();
  }

  #chip(service, { name, providers }) {
    const isShard = name !== '';
    const amount = providers === 0 ? ' · no provider' : providers > 1 ? ` × ${providers}` : '';
    const attributes = {
      type: 'button',
      class: isShard ? `chip ${providers ? 'served' : 'gone'}` : 'chip',
      title: `Show the members of ${service}${isShard ? `, shard ${name}` : ''}`,
      'data-service': `${service}/${name}`,
      onclick: () => this.#onChoose(isShard ? `${service} / ${name}` : service),
    };
    return el('button', attributes, isShard ? `shard ${name}${amount}` : 'members');
  }
}

function tally(all, shown) {
  const amounts = ['down', 'degraded'].flatMap((state) => {
    const amount = all.filter((service) => service.state === state).length;
    return amount ? [`${count(amount)} ${state}`] : [];
  });
  return [(shown < all.length ? `${count(shown)} of ` : '') + plural(all.length, 'service'), ...amounts].join(' · ');
}

function first(all, limit, describe) {
  return { items: all.slice(0, limit).map(describe), more: all.length > limit ? `and ${count(all.length - limit)} more` : '' };
}

function describeOffer(offer) {
  const { id, state, reason, shard, shards, tls, metadata } = offer;
  const entries = Object.entries(metadata).map(([key, value]) => `${key} = ${shorten(value, MAX_VALUE_LENGTH)}`);
  const facts = [shards ? `shards ${shorten(shards.join(', '), MAX_VALUE_LENGTH)}` : shard !== undefined && `shard ${shard}`, tls && 'TLS', ...entries].filter(Boolean).join(' · ');
  return { state, address: placeOf(offer) ?? 'no address', member: nameOf(id.node_id), reason, facts };
}

function offerRow({ state, address, member, reason, facts }) {
  return row('offer', state, el('span', { class: 'mono' }, address), member, el('span', { class: 'reason' }, reason), el('span', { class: 'muted' }, facts));
}

function row(kind, state, name, instances, ...details) {
  return el(
    'tr',
    { class: kind },
    el('td', { class: `c-state ${toneOf(state)}` }, el('span', { class: 'mark', 'aria-hidden': 'true' }), state),
    el('td', { class: 'c-offered' }, name),
    el('td', { class: 'c-instances' }, instances),
    el('td', { class: 'c-details' }, ...details),
  );
}
