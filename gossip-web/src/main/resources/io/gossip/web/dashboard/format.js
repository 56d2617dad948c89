// SPDX-License-Identifier: Apache-2.0
/** Formats numbers and times for display. */

const NUMBER = new Intl.NumberFormat('en');

/** @param {number|bigint|null|undefined} value */
export function count(value) {
  return value === null || value === undefined ? '–' : NUMBER.format(value);
}

/**
 * @param {number} amount
 * @param {string} one
 * @param {string} [many] the plural, if it is irregular
 */
export function plural(amount, one, many = `${one}s`) {
  return `${count(amount)} ${amount === 1 ? one : many}`;
}

/** @param {number|null|undefined} millis a duration, shown in the largest unit that fits */
export function duration(millis) {
  if (millis === null || millis === undefined) return '–';
  const seconds = Number(millis) / 1000;
  if (seconds < 10) return `${seconds.toFixed(1)} s`;
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 7200) return `${Math.round(seconds / 60)} min`;
  if (seconds < 172800) return `${Math.round(seconds / 3600)} h`;
  return `${Math.round(seconds / 86400)} d`;
}

/** @param {number} bytes shown in the largest binary unit that fits */
export function size(bytes) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = units.findLastIndex((unit, i) => bytes >= 1024 ** i);
  return power <= 0 ? `${bytes} B` : `${(bytes / 1024 ** power).toFixed(1)} ${units[power]}`;
}

/** @param {number} bytes @param {number} limitBytes */
export function share(bytes, limitBytes) {
  return limitBytes > 0 ? `${((100 * bytes) / limitBytes).toFixed(1)} %` : '–';
}

/** @param {number|null|undefined} phi the suspicion level; null until enough heartbeats have arrived */
export function phiText(phi) {
  if (phi === null || phi === undefined) return '–';
  return phi < 100 ? phi.toFixed(2) : '> 99';
}

/** @param {Date} date */
export function clock(date) {
  return date.toTimeString().slice(0, 8);
}

/** @param {Date} date @returns {string} the time, and the day unless that is today */
export function moment(date) {
  const day = date.toLocaleDateString('en', { month: 'short', day: 'numeric' });
  return date.toDateString() === new Date().toDateString() ? clock(date) : `${day} ${clock(date)}`;
}

/** @param {{shard?: number, shards?: number[]}} offer @returns {string[]} the only name is empty if the service has no shards */
export function shardsOf({ shard, shards }) {
  return (shards ?? [shard ?? '']).map(String);
}

/** @param {{service: string, shard?: number, shards?: number[]}[]} offers */
export function serviceText(offers) {
  const names = offers.flatMap((offer) => shardsOf(offer).map((shard) => (shard === '' ? offer.service : `${offer.service} / ${shard}`)));
  return [...new Set(names)].join(', ') || '–';
}

/** @param {string} state of an offer or a service @returns {string} the class that colours it like a state of a member */
export function toneOf(state) {
  if (state === 'ready') return 'is-live';
  return ['down', 'failing', 'expired', 'dead'].includes(state) ? 'is-dead' : 'is-left';
}

/** @param {string} text @param {number} limit the maximum number of characters */
export function shorten(text, limit) {
  return text.length <= limit ? text : `${text.slice(0, limit)}…`;
}
