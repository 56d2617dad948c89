// SPDX-License-Identifier: Apache-2.0
/** The member that runs each cluster singleton. Hidden while no live member has deployed one. */

import { ApiError, api } from './api.js';
import { byId, el, setAttribute, setName, setText } from './dom.js';
import { count, plural } from './format.js';
import { nameOf } from './names.js';
import { VirtualTable } from './virtual-table.js';

const PERIOD_MILLIS = 2_000;

export class SingletonsPanel {
  #table = new VirtualTable(byId('singletons-view'), {
    key: (item) => item.name,
    create: () => el('tr', {}, el('td', { class: 'c-what mono' }), el('td', { class: 'c-number' }), el('td', { class: 'mono' })),
    update: updateRow,
  });

  constructor() {
    this.#follow();
  }

  async #follow() {
    try {
      if (!document.hidden) this.#draw((await api.singletons()).singletons);
    } catch (failure) {
      if (!(failure instanceof ApiError)) throw failure; // the event stream reports a lost connection
    } finally {
      setTimeout(() => this.#follow(), PERIOD_MILLIS);
    }
  }

  #draw(singletons) {
    byId('singletons').hidden = byId('singletons-link').hidden = singletons.length === 0;
    const running = singletons.filter(({ owner }) => owner !== null).length;
    setText(byId('singletons-tally'), `${plural(singletons.length, 'singleton')}, ${count(running)} running`);
    this.#table.show(singletons);
  }
}

function updateRow(row, { name, owner, token, candidates, failed }) {
  const [nameCell, candidatesCell, ownerCell] = row.cells;
  const place = owner === null ? 'not running' : `${nameOf(owner)}, token ${token}`;
  const text = failed.length === 0 ? place : `${place}; failed at ${failed.map(nameOf).join(', ')}`;
  setName(nameCell, name);
  setAttribute(nameCell, 'title', name);
  setText(candidatesCell, count(candidates.length));
  setText(ownerCell, text);
  setAttribute(ownerCell, 'title', text.slice(0, 2000));
}
