// SPDX-License-Identifier: Apache-2.0
/** The size of the cluster manager's eventually consistent maps. Hidden without a cluster manager, and at a lite member. */

import { ApiError, api } from './api.js';
import { byId, el, setAttribute, setName, setText } from './dom.js';
import { count, plural, share, size } from './format.js';
import { nameOf } from './names.js';
import { VirtualTable } from './virtual-table.js';

const PERIOD_MILLIS = 2_000;
const IDLE_PERIOD_MILLIS = 5_000; // without a cluster manager
const MAX_NAMED_MEMBERS = 20;

export class MapsPanel {
  #table = new VirtualTable(byId('maps-view'), {
    key: (map) => map.name,
    create: () => el('tr', {}, el('td', { class: 'mono' }), ...[1, 2, 3].map(() => el('td', { class: 'c-amount' }))),
    update: (row, map) => updateRow(row, map, this.#limitBytes),
  });
  #limitBytes = 0;

  constructor() {
    this.#follow();
  }

  async #follow() {
    try {
      if (!document.hidden) this.#draw(await api.maps());
    } catch (failure) {
      if (!(failure instanceof ApiError)) throw failure; // the event stream reports a lost connection
    }
    setTimeout(() => this.#follow(), byId('maps').hidden ? IDLE_PERIOD_MILLIS : PERIOD_MILLIS);
  }

  #draw(status) {
    byId('maps').hidden = byId('maps-link').hidden = !status.limit_bytes;
    if (!status.limit_bytes) return;
    const { maps, more, entries, bytes } = status;
    this.#limitBytes = status.limit_bytes;
    const listed = more ? `largest ${plural(maps.length, 'map')} shown` : plural(maps.length, 'map');
    setText(byId('maps-tally'), `${plural(entries, 'entry', 'entries')}, ${listed}`);
    setText(byId('maps-usage'), `${size(bytes)} of ${size(this.#limitBytes)} (${share(bytes, this.#limitBytes)})`);
    byId('maps-meter').value = bytes / Math.max(1, this.#limitBytes);
    setText(byId('maps-lagging'), members(status.lagging_members));
    setText(byId('maps-rejected'), count(status.rejected_writes));
    const timeouts = Object.entries(status.timeouts).filter(([, times]) => times > 0);
    setText(byId('maps-timeouts'), timeouts.map(([operation, times]) => `${operation} ${count(times)}`).join(', ') || 'none');
    byId('maps-empty').hidden = maps.length > 0;
    this.#table.show(maps);
  }
}

function members(nodeIds) {
  const named = nodeIds.slice(0, MAX_NAMED_MEMBERS).map(nameOf).join(', ');
  if (nodeIds.length > MAX_NAMED_MEMBERS) return `${named} and ${count(nodeIds.length - MAX_NAMED_MEMBERS)} more`;
  return named || 'none';
}

function updateRow(row, map, limitBytes) {
  const [name, entries, bytes, ofLimit] = row.cells;
  setName(name, map.name);
  setAttribute(name, 'title', map.name);
  setText(entries, count(map.entries));
  setText(bytes, size(map.bytes));
  setText(ofLimit, share(map.bytes, limitBytes));
}
