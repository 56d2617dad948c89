// SPDX-License-Identifier: Apache-2.0
/** Groups offers into services, and compares two lists of them. The node decides the state of each offer. */

import { shardsOf } from './format.js';
import { groups } from './groups.js';

/** @typedef {import('./cluster-model.js').Offer} Offer */
/** @typedef {{name: string, providers: number, isDown: boolean}} Shard the name is empty for the offers without a shard */
/** @typedef {{name: string, state: string, ready: number, total: number, hasFault: boolean, shards: Shard[], offers: Offer[]}} Service */

const OFFER_ORDER = ['failing', 'expired', 'starting', 'paused', 'drained', 'dead', 'ready'];

/** @param {Offer[]} offers @returns {Service[]} the worst first */
export function servicesOf(offers) {
  const services = [...groups(offers, (offer) => offer.service)].map(([name, own]) => service(name, own));
  const share = ({ ready, total }) => ready / Math.max(1, total);
  return services.sort((a, b) => (b.state === 'down') - (a.state === 'down') || share(a) - share(b) || (a.name < b.name ? -1 : 1));
}

function service(name, offers) {
  offers.sort((a, b) => OFFER_ORDER.indexOf(a.state) - OFFER_ORDER.indexOf(b.state));
  const served = offers.flatMap((offer) => shardsOf(offer).map((number) => ({ number, offer })));
  const shards = [...groups(served, ({ number }) => number)].map(([number, own]) => shard(number, own.map(({ offer }) => offer)));
  shards.sort((a, b) => b.isDown - a.isDown || (a.providers > 0) - (b.providers > 0) || Number(a.name) - Number(b.name));
  const ready = offers.filter((offer) => offer.state === 'ready').length;
  const total = offers.filter((offer) => offer.state !== 'dead').length; // dead members stay listed long after their successors run
  let state = ready === total ? 'ready' : 'degraded';
  if (shards[0].isDown) state = 'down';
  else if (!offers.some((offer) => offer.provider)) state = offers[0].state;
  return { name, state, ready, total, hasFault: shards.some((one) => one.hasFault), shards, offers };
}

/** A shard that is only drained or starting has no provider either, but nothing has gone wrong. */
function shard(name, offers) {
  const providers = offers.filter((offer) => offer.provider).length;
  const hasFault = providers === 0 && offers.some((offer) => offer.fault);
  return { name, providers, hasFault, isDown: hasFault || (providers === 0 && offers.some((offer) => offer.state === 'expired')) };
}

/** @param {Offer} offer @returns {string|null} where callers reach it */
export function placeOf({ address, bus }) {
  return bus ? 'event bus' : address;
}

/** @param {Offer[]} before @param {Offer[]} after @returns {Offer[]} the offers that have changed; those that are gone have the state `withdrawn` */
export function changesOf(before, after) {
  const keyOf = ({ service: name, address, bus, id }) => [name, address, bus, id.node_id, id.generation_id].join('\n');
  const gone = new Map(before.map((offer) => [keyOf(offer), offer]));
  const changed = after.filter((offer) => {
    const previous = gone.get(keyOf(offer));
    gone.delete(keyOf(offer));
    return previous?.state !== offer.state || previous.reason !== offer.reason;
  });
  const withdrawn = [...gone.values()].filter(({ state }) => state !== 'dead' && state !== 'expired'); // those are only forgotten
  return [...withdrawn.map((offer) => ({ ...offer, state: 'withdrawn', reason: '' })), ...changed];
}
