// SPDX-License-Identifier: Apache-2.0
/** The members and consumers of the clustered event bus, and the Raft group. Hidden if neither is in use. */

import { ApiError, api } from './api.js';
import { debounce, byId, el, setAttribute, setName, setText } from './dom.js';
import { count, plural } from './format.js';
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
  #shownWarnings = '';
  #latestRequest = 0;

  constructor() {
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
      const [bus, group] = await Promise.all([api.bus(byId('bus-prefix').value), api.group()]);
      if (request === this.#latestRequest) this.#draw(bus, group);
    } catch (failure) {
      if (!(failure instanceof ApiError)) throw failure; // the event stream reports a lost connection
    }
  }

  #draw({ members, voters, addresses, more }, group) {
    byId('bus').hidden = byId('bus-link').hidden = members.length === 0 && voters.length === 0 && !group.takes_part;
    setText(byId('bus-voters'), group.takes_part ? ownGroup(group) : consistentData(voters));
    byId('bus-voters').classList.toggle('trouble', Boolean(group.trouble));
    this.#drawWarnings(group.warnings ?? []);
    setText(byId('bus-tally'), `${plural(members.length, 'member')}, ${more ? 'first ' : ''}${plural(addresses.length, 'address', 'addresses')}`);
    byId('bus-empty').hidden = addresses.length > 0;
    this.#table.show(addresses);
    const endpoints = members.slice(0, MAX_MEMBERS).map(({ id, host, port }) => [id.node_id, host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`]);
    if (JSON.stringify(endpoints) + members.length === this.#shown) return;
    this.#shown = JSON.stringify(endpoints) + members.length;
    const items = endpoints.map(([name, endpoint]) => el('li', {}, name, el('span', { class: 'muted' }, ` at ${endpoint}`)));
    if (members.length > MAX_MEMBERS) items.push(el('li', { class: 'muted' }, `and ${count(members.length - MAX_MEMBERS)} more`));
    byId('bus-members').replaceChildren(...items);
  }

  #drawWarnings(warnings) {
    const text = JSON.stringify(warnings);
    if (text === this.#shownWarnings) return; // redrawing would clear the user's selection
    this.#shownWarnings = text;
    byId('group-warnings').replaceChildren(...warnings.map((warning) => el('li', {}, warning)));
  }
}

function ownGroup({ group, leader, voters, voter_zones: zones, refused, trouble }) {
  const names = voters.map((voter) => (Object.hasOwn(zones, voter) ? `${voter} (${zones[voter]})` : voter));
  const state = trouble ? `Consistent data is unavailable: ${trouble}.` : `Consistent data is available. Leader: ${leader}.`;
  const details = group ? ` Group ${group}, voters: ${names.join(', ') || 'none'}.` : '';
  return `${state}${details} ${plural(refused, 'operation')} rejected at this member.`;
}

/** Describes the Raft group from gossip, for a member that does not use consistent data. */
function consistentData(voters) {
  if (voters.length === 0) return '';
  const groups = new Set(voters.map((voter) => voter.group)).size;
  if (groups > 1) return `Consistent data: ${groups} Raft groups exist, so all operations are rejected. Restart one of them.`;
  const leader = voters.find((voter) => voter.leads);
  const names = voters.map((voter) => voter.node_id).join(', ');
  return `Consistent data: the voters are ${names}; ${leader ? `the leader is ${leader.node_id}` : 'there is no leader'}.`;
}

function updateRow(row, { address, consumers }) {
  const [name, all, members] = row.cells;
  const text = consumers.map((one) => (one.count > 1 ? `${one.node_id} × ${one.count}` : one.node_id)).join(', ');
  setName(name, address);
  setAttribute(name, 'title', address);
  setText(all, count(consumers.reduce((sum, one) => sum + one.count, 0)));
  setText(members, text);
  setAttribute(members, 'title', text.slice(0, 2000));
}
