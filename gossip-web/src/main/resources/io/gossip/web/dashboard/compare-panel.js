// SPDX-License-Identifier: Apache-2.0
/** Compares this member's view with another's. The node queries the peer; the page contacts only its own node. */

import { api } from './api.js';
import { keyOf, preferred } from './cluster-model.js';
import { setValue, valueCell } from './dialogs.js';
import { byId, el, setAttribute, setName, setText } from './dom.js';
import { count, plural } from './format.js';
import { groups } from './groups.js';
import { nameOf, withNames } from './names.js';
import { VirtualTable } from './virtual-table.js';

export class ComparePanel {
  #model;
  #table;
  #other = '';
  #latest = 0;

  /** @param {import('./cluster-model.js').ClusterModel} model */
  constructor(model) {
    this.#model = model;
    this.#table = new VirtualTable(byId('compare-view'), {
      key: (difference) => difference.name,
      create: () => this.#createRow(),
      update: (row, difference) => this.#updateRow(row, difference),
    });
    byId('compare-form').addEventListener('submit', (event) => {
      event.preventDefault();
      this.#compare(model.nodeIdOf(byId('compare-member').value));
    });
    byId('compare-back').addEventListener('click', () => this.#compare(this.#other));
  }

  /** Puts a member into the form, if this one can compare itself with it. @param {object} member */
  choose({ id, state }) {
    if (state === 'live' && !this.#model.isSelf(id)) byId('compare-member').value = nameOf(id.node_id);
  }

  /** @param {string} other node id @param {string} [member] the member whose keys to compare; by default, the member lists */
  async #compare(other, member) {
    this.#other = other;
    const request = ++this.#latest;
    setText(byId('compare-tally'), 'Comparing…');
    try {
      const diff = await api.diff(other, member);
      if (request === this.#latest) this.#show(diff, member);
    } catch (failure) {
      if (request === this.#latest) this.#showNothing('', `Cannot compare: ${withNames(failure.message)}`);
    }
    byId('compare-back').hidden = member === undefined;
  }

  #show(diff, member) {
    const ofKeys = member !== undefined;
    setText(byId('compare-what'), ofKeys ? `Key of ${nameOf(member)}` : 'Member');
    const compared = ofKeys ? plural(diff.compared, 'key') : plural(diff.compared, 'member');
    if (!diff.differing) {
      this.#showNothing(`${compared} compared`, `Both members have the same view${ofKeys ? ` of ${nameOf(member)}` : ''}.`);
      return;
    }
    const rows = ofKeys ? diff.differences.map(keyRow) : memberRows(diff.differences, this.#model.members);
    setText(byId('compare-tally'), `${count(diff.differing)} of ${compared} differ${diff.truncated ? ', the first are shown' : ''}`);
    byId('compare-empty').hidden = true;
    this.#table.scrollToTop();
    this.#table.show(rows);
  }

  #showNothing(tally, text) {
    setText(byId('compare-tally'), tally);
    setText(byId('compare-empty'), text);
    byId('compare-empty').hidden = false;
    this.#table.show([]);
  }

  #createRow() {
    const choose = el('button', { type: 'button', class: 'link', onclick: () => this.#compare(this.#other, choose.value) });
    return el('tr', {}, el('td', { class: 'c-what' }, choose, el('span', { class: 'mono' })), valueCell('c-side'), valueCell('c-side'));
  }

  #updateRow(row, { text, here, there, nodeId }) {
    const [what, local, remote] = row.cells;
    const [choose, plain] = what.children;
    choose.hidden = nodeId === undefined;
    choose.value = nodeId ?? '';
    setName(choose, nodeId === undefined ? '' : text);
    setName(plain, nodeId === undefined ? text : '');
    setAttribute(what, 'title', nodeId === undefined ? text : `Compare the keys of ${nodeId}`);
    for (const [cell, side] of [[local, here], [remote, there]]) {
      setValue(cell, text, side ?? 'unknown');
      setAttribute(cell, 'class', side === null ? 'c-side muted' : 'c-side');
    }
  }
}

/** @param {object[]} differences of the member lists @param {Map<string, object>} listed this member's list, which has the rest */
export function memberRows(differences, listed) {
  const known = new Map([...listed].map(([key, member]) => [key, { id: member.id, here: member, there: member }]));
  for (const difference of differences) known.set(keyOf(difference.id), difference);
  const byName = groups([...known.values()], ({ id }) => nameOf(id.node_id));
  const side = (view) => view && `${view.state}, version ${count(view.max_version)}`;
  return differences.map(({ id, here, there }) => {
    const namesakes = byName.get(nameOf(id.node_id));
    const text = nameOf(id.node_id) + (namesakes.length > 1 ? ` · generation ${id.generation_id}` : '');
    // The node compares keys by node id, so a link is correct only if neither side would take that for another generation.
    const isComparable = isMeant(id, namesakes, 'there') && (!here || isMeant(id, namesakes, 'here'));
    return { name: keyOf(id), text, nodeId: isComparable ? id.node_id : undefined, here: side(here), there: side(there) };
  });
}

/** @param {'here'|'there'} side @returns {boolean} false if that side takes the node id for another generation */
function isMeant(id, namesakes, side) {
  const generations = namesakes.filter((member) => member[side] && member.id.node_id === id.node_id);
  const meant = preferred(generations.map((member) => ({ id: member.id, state: member[side].state })));
  return meant === null || meant.id === id;
}

/** The version comes first, because a cell cuts off the end of a long value. */
function keyRow({ key, here, there }) {
  const side = (view) => view && `version ${count(view.version)} · ${view.status === 'Delete' ? 'deleted' : view.value}`;
  return { name: key, text: key, here: side(here), there: side(there) };
}
