// SPDX-License-Identifier: Apache-2.0
/** The members and consumers of the clustered event bus. Hidden while it is not in use. */

import { ApiError, api } from './api.js';
import { debounce, byId, el, setAttribute, setName, setText } from './dom.js';
import { count, plural } from './format.js';
import { nameOf } from './names.js';
import { VirtualTable } from './virtual-table.js';

const PERIOD_MILLIS = 5_000;
const MAX_MEMBERS = 200; // further members are only counted

export class BusPanel {
  #table = new VirtualTable(byId('bus-view'), {
    key: (item) => item.address,
    create: () => el('tr', {}, el('td', { class: 'c-what mono' }), el('td', { class: 'c-number' }), el('td', { class: 'mono' })),
    update: updateRow,
  });
  #shown = '';
  #onVoters;
  #latestRequest = 0;

  /** @param {(voters: object[]) => void} onVoters called with the Raft voters that gossip reports */
  constructor(onVoters) {
    this.#onVoters = onVoters;
    byId('bus-internal').addEventListener('change', () => this.#load());
    const field = byId('bus-prefix');
    field.addEventListener('input', debounce(() => this.#load(), 150));
    field.addEventListener('change', () => this.#load());
    this.#follow();
  }

  async #follow() {
    if (!document.hidden) await this.#load();
    setTimeout(() => this.#follow(), PERIOD_MILLIS);
  }

  async #load() {
    const request = (this.#latestRequest += 1);
    try {
      const bus = await api.bus(byId('bus-prefix').value, byId('bus-internal').checked);
      if (request === this.#latestRequest) this.#draw(bus);
    } catch (failure) {
      if (!(failure instanceof ApiError)) throw failure; // the event stream reports a lost connection
    }
  }

  #draw({ members, voters, addresses, more }) {
    this.#onVoters(voters);
    byId('bus').hidden = byId('bus-link').hidden = members.length === 0;
    setText(byId('bus-tally'), `${plural(members.length, 'member')}, ${more ? 'first ' : ''}${plural(addresses.length, 'address', 'addresses')}`);
    byId('bus-empty').hidden = addresses.length > 0;
    this.#table.show(addresses);
    const endpoints = members.slice(0, MAX_MEMBERS).map(({ id, host, port }) => [nameOf(id.node_id), host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`]);
    if (JSON.stringify(endpoints) + members.length === this.#shown) return;
    this.#shown = JSON.stringify(endpoints) + members.length;
    const items = endpoints.map(([name, endpoint]) => el('li', {}, name, el('span', { class: 'muted' }, ` at ${endpoint}`)));
    if (members.length > MAX_MEMBERS) items.push(el('li', { class: 'muted' }, `and ${count(members.length - MAX_MEMBERS)} more`));
    byId('bus-members').replaceChildren(...items);
  }
}

function updateRow(row, { address, consumers }) {
  const [name, all, members] = row.cells;
  const text = consumers.map((one) => (one.count > 1 ? `${nameOf(one.node_id)} × ${one.count}` : nameOf(one.node_id))).join(', ');
  setName(name, address);
  setAttribute(name, 'title', address);
  setText(all, count(consumers.reduce((sum, one) => sum + one.count, 0)));
  setText(members, text);
  setAttribute(members, 'title', text.slice(0, 2000));
}
