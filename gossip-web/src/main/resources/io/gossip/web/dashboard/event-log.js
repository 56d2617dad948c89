// SPDX-License-Identifier: Apache-2.0
/** The event list, latest first. It includes the past events that the node still buffers. */

import { byId, el, throttle, setAttribute, setName, setText } from './dom.js';
import { count, moment, plural, shorten, toneOf } from './format.js';
import { RESERVED } from './key-list.js';
import { nameOf } from './names.js';
import { placeOf } from './service-model.js';
import { VirtualTable } from './virtual-table.js';

const MAX_ENTRIES = 1_000;
const MAX_TEXT_LENGTH = 300;
const MAX_OFFER_CHANGES = 50; // at once; more would displace the events that explain them
const DRAW_MILLIS = 250; // faster updates would be unreadable
const ACTIONS = { joined: 'joined', alive: 'is live', dead: 'is dead', left: 'left', removed: 'was removed' };
const OFFER_ACTIONS = { expired: 'has expired', withdrawn: 'was withdrawn' };
const TONES = { alive: 'is-live', dead: 'is-dead', left: 'is-left' };

export class EventLog {
  #entries = [];
  #reserved = []; // kept apart, so that frequent changes of reserved keys displace nothing else
  #number = 0;
  #table;

  constructor() {
    this.#table = new VirtualTable(byId('event-view'), {
      key: (entry) => String(entry.number),
      create: createRow,
      update: updateRow,
    });
    byId('event-kind').addEventListener('change', () => this.#draw());
    byId('event-clear').addEventListener('click', () => {
      this.#entries = [];
      this.#reserved = [];
      this.#draw();
    });
  }

  /** @param {object} body a publication about members @returns {string} the announcement for screen readers */
  members(body) {
    const announcements = [];
    for (const [list, action] of Object.entries(ACTIONS)) {
      for (const id of body[list]) this.#addMember(id, action, TONES[list], body.time_ms);
      if (list === 'dead' || list === 'left' || list === 'alive') announcements.push(...body[list].map((id) => `${nameOf(id.node_id)} ${action}`));
    }
    return announcements.length > 3 ? `${plural(announcements.length, 'member')} changed` : announcements.join(', ');
  }

  #addMember(id, action, tone, time) {
    this.#add('members', time, id.node_id, ` ${action}`, `${id.gossip_advertise_addr} · generation ${id.generation_id}`, tone);
  }

  /** @param {object} body a publication about keys */
  keys(body) {
    const { changes, node, reset, time_ms: time } = body;
    const isReserved = (change) => change.key.startsWith(RESERVED);
    this.#addKeys('reserved', time, node.node_id, changes.filter(isReserved), false);
    this.#addKeys('keys', time, node.node_id, changes.filter((change) => !isReserved(change)), reset);
  }

  #addKeys(kind, time, name, changes, reset) {
    if (!changes.length && !reset) return;
    if (changes.length === 1 && !reset) this.#add(kind, time, name, '', changeText(changes[0]));
    else {
      const names = changes.slice(0, 8).map((change) => change.key).join(', ');
      this.#add(kind, time, name, `: ${plural(changes.length, 'key')}${reset ? ', reset' : ''}`, names);
    }
  }

  /** @param {import('./cluster-model.js').Offer[]} changes found by this page, because the stream has no such events @param {number} time */
  offers(changes, time) {
    if (changes.length > MAX_OFFER_CHANGES) {
      this.#add('services', time, plural(changes.length, 'offer'), ' changed', [...new Set(changes.map((offer) => offer.service))].join(', '));
      return;
    }
    for (const offer of changes) {
      const { service, state, reason, id } = offer;
      const detail = [placeOf(offer), nameOf(id.node_id), reason].filter(Boolean).join(' · ');
      this.#add('services', time, '', `${service}: offer ${OFFER_ACTIONS[state] ?? `is ${state}`}`, detail, toneOf(state));
    }
  }

  /** @param {string} title @param {string} detail a notice about the dashboard itself */
  note(title, detail) {
    this.#add('page', Date.now(), title, '', detail, 'muted');
  }

  #add(kind, time, name, action, detail, tone = '') {
    this.#number += 1;
    const entry = { number: this.#number, kind, name, action, detail: shorten(detail, MAX_TEXT_LENGTH), tone, time: new Date(time) };
    const entries = this.#entriesOf(kind);
    entries.push(entry);
    if (entries.length > 2 * MAX_ENTRIES) entries.splice(0, MAX_ENTRIES);
    this.#later();
  }

  /** Draws again, because the names of members arrive after their first events. */
  refresh() {
    this.#later();
  }

  #entriesOf(kind) {
    return kind === 'reserved' ? this.#reserved : this.#entries;
  }

  #later = throttle(() => this.#draw(), DRAW_MILLIS);

  #draw() {
    const kind = byId('event-kind').value;
    const shown = this.#entriesOf(kind).filter((entry) => !kind || entry.kind === kind).slice(-MAX_ENTRIES).reverse();
    this.#table.show(shown);
    byId('events-empty').hidden = shown.length > 0;
    setText(byId('events-tally'), shown.length ? `${count(shown.length)}${shown.length === MAX_ENTRIES ? ', older ones dropped' : ''}` : '');
  }
}

function changeText({ key, value, version, status }) {
  switch (status) {
    case 'Delete': return `${key} deleted · version ${version}`;
    case 'Expired': return `${key} expired · version ${version}`;
    default: return `${key} = ${value} · version ${version}`;
  }
}

function createRow() {
  return el('tr', {}, el('td', { class: 'c-time' }), el('td', { class: 'c-event' }, el('b'), el('small')));
}

function updateRow(row, entry) {
  const [time, event] = row.cells;
  setText(time, moment(entry.time));
  const [title, detail] = event.children;
  setName(title, nameOf(entry.name), entry.action);
  setAttribute(title, 'class', entry.tone);
  setText(detail, entry.detail);
  setAttribute(event, 'title', `${entry.name}${entry.action}\n${entry.detail}`);
}
