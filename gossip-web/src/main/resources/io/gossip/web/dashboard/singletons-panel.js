// SPDX-License-Identifier: Apache-2.0
/** The member that runs each cluster singleton. Hidden while no live member has deployed one. */

import { ApiError, api } from './api.js';
import { byId, el, setAttribute, setName, setText } from './dom.js';
import { count, plural, shorten } from './format.js';
import { nameOf } from './names.js';
import { VirtualTable } from './virtual-table.js';

const PERIOD_MILLIS = 2_000;
const MAX_NAMED = 3; // on the top line

export class SingletonsPanel {
  #table = new VirtualTable(byId('singletons-view'), {
    key: (item) => item.name,
    create: () => el('tr', {}, el('td', { class: 'c-what mono' }), el('td', { class: 'c-number' }), el('td', { class: 'mono' })),
    update: updateRow,
  });
  #report;

  /** @param {(findings: import('./problem-list.js').Finding[]) => void} report */
  constructor(report) {
    this.#report = report;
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
    const stopped = singletons.filter(({ owner }) => owner === null);
    const findings = stopped.slice(0, MAX_NAMED).map(finding);
    if (stopped.length > MAX_NAMED) findings.push({ kind: 'singletons', message: `Singletons lists ${count(stopped.length - MAX_NAMED)} more that run nowhere` });
    this.#report(findings);
  }
}

function finding({ name, candidates, failed }) {
  const some = (nodeIds) => nodeIds.slice(0, MAX_NAMED).map(nameOf).join(', ') + (nodeIds.length > MAX_NAMED ? ' and others' : '');
  const remedy = failed.length
    ? `It has failed at ${some(failed)}. Look for the cause in the log there`
    : `Check that consistent data is available, and look in the log of ${some(candidates)} for a start that does not finish`;
  return { kind: `singleton ${name}`, message: `The singleton “${shorten(name, 80)}” runs nowhere. ${remedy}` };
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
