// SPDX-License-Identifier: Apache-2.0
/** The members, with phi over time. */

import { repeatedNames } from './cluster-model.js';
import { debounce, byId, el, enter, setAttribute, setName, setText } from './dom.js';
import { count, duration, phiText, plural, serviceText } from './format.js';
import { nameOf } from './names.js';
import { VirtualTable } from './virtual-table.js';

const SPARK_WIDTH = 120;
const SPARK_HEIGHT = 26;
const STATE_ORDER = { dead: 0, left: 1, live: 2 };

/** The sort key of each column, and its direction after the first click. */
const COLUMNS = {
  state: { of: (member) => STATE_ORDER[member.state], descending: false },
  name: { of: nameOrder, descending: false },
  service: { of: (member, model) => serviceText(model.offersOf(member)), descending: false },
  phi: { of: (member) => member.vitals?.phi ?? -1, descending: true },
  silence: { of: (member) => member.vitals?.silence_ms ?? -1, descending: true },
  heartbeat: { of: (member) => member.vitals?.heartbeat ?? -1, descending: true },
  keys: { of: (member) => member.keys, descending: true },
  version: { of: (member) => member.maxVersion, descending: true },
};

/** The few data members come before the many lite ones, and worker-9 before worker-10. */
export function nameOrder({ id, role }) {
  return (role === 'lite' ? '1' : '0') + nameOf(id.node_id).replace(/\d+/g, (digits) => digits.padStart(10, '0'));
}

export class MembersPanel {
  #model;
  #table;
  #sort = { column: 'name', descending: false };
  #onChoose;
  #repeated = new Set();
  #chosen = null; // the member whose keys are shown

  /**
   * @param {import('./cluster-model.js').ClusterModel} model
   * @param {(member: object) => void} onChoose called when the user selects a member
   */
  constructor(model, onChoose) {
    this.#model = model;
    this.#onChoose = onChoose;
    this.#table = new VirtualTable(byId('member-view'), {
      key: (member) => member.key,
      create: () => this.#createRow(),
      update: (row, member) => this.#updateRow(row, member),
    });
    const redraw = () => {
      this.#table.scrollToTop();
      this.draw();
    };
    byId('member-filter').addEventListener('input', debounce(redraw, 100));
    for (const id of ['member-filter', 'member-state']) byId(id).addEventListener('change', redraw);
    for (const button of byId('members').querySelectorAll('th button')) {
      button.addEventListener('click', () => this.#sortBy(button.dataset.sort, redraw));
    }
    this.#markSorted();
  }

  /** Filters the members by text. */
  filter(text) {
    enter(byId('member-filter'), text);
  }

  /** Draws the current model. */
  draw() {
    if (!this.#model.self) return;
    const text = byId('member-filter').value.trim().toLowerCase();
    const state = byId('member-state').value;
    const shown = [];
    this.#repeated = repeatedNames(this.#model.members.values());
    this.#chosen = this.#model.byName(byId('key-member').value);
    for (const member of this.#model.members.values()) {
      if ((!state || member.state === state) && (!text || this.#isFoundBy(member, text))) shown.push(member);
    }
    this.#order(shown);
    this.#table.show(shown);
    const all = this.#model.members.size;
    setText(byId('members-tally'), shown.length === all ? plural(all, 'member') : `${count(shown.length)} of ${plural(all, 'member')}`);
    byId('members-empty').hidden = shown.length > 0;
    setText(byId('members-empty'), 'No member matches the filter.');
  }

  #isFoundBy(member, text) {
    const { node_id: nodeId, gossip_advertise_addr: address } = member.id;
    return `${nodeId} ${nameOf(nodeId)} ${member.host ?? ''} ${address} ${member.zone ?? ''} ${member.role ?? ''} ${serviceText(this.#model.offersOf(member))}`.toLowerCase().includes(text);
  }

  #order(members) {
    const { of } = COLUMNS[this.#sort.column];
    const direction = this.#sort.descending ? -1 : 1;
    const decorated = members.map((member) => ({ member, value: of(member, this.#model) }));
    decorated.sort((a, b) => {
      if (a.value !== b.value) return a.value < b.value ? -direction : direction;
      return a.member.key < b.member.key ? -1 : 1;
    });
    decorated.forEach(({ member }, i) => {
      members[i] = member;
    });
  }

  #sortBy(column, redraw) {
    const again = this.#sort.column === column;
    this.#sort = { column, descending: again ? !this.#sort.descending : COLUMNS[column].descending };
    this.#markSorted();
    redraw();
  }

  #markSorted() {
    for (const button of byId('members').querySelectorAll('th button')) {
      const sorted = button.dataset.sort === this.#sort.column;
      setAttribute(button.parentElement, 'aria-sort', sorted ? (this.#sort.descending ? 'descending' : 'ascending') : null);
    }
  }

  #createRow() {
    const state = el('td', { class: 'c-state' }, el('span', { class: 'mark', 'aria-hidden': 'true' }), el('span'), el('small'));
    const choose = el('button', { type: 'button', class: 'link', onclick: () => this.#onChoose(row.member) });
    const name = el('td', { class: 'c-name' }, choose, el('small', {}, el('span'), ' ', el('a', {}, 'dashboard')));
    const row = el('tr', {}, state, name, el('td', { class: 'c-service' }), el('td', { class: 'c-phi' }));
    row.append(el('td', { class: 'c-spark' }, spark()));
    for (const column of ['c-few', 'c-number', 'c-few', 'c-number']) row.append(el('td', { class: column }));
    return row;
  }

  #updateRow(row, member) {
    const [state, name, service, phi, line, silence, heartbeat, keys, version] = row.cells;
    const { vitals, id } = member;
    const self = this.#model.isSelf(id);
    row.member = member;
    setAttribute(row, 'class', member.state);
    const shownState = member.paused ? 'paused' : member.state;
    setAttribute(state, 'class', `c-state is-${shownState}`);
    const [, word, since] = state.children;
    setText(word, shownState);
    // The node knows only when it learned of the state, which may be when it joined.
    setText(since, member.since === null || member.paused ? '' : `≥ ${duration(this.#model.age(member.since))}`);
    setAttribute(state, 'title', member.since === null ? null : `${member.state}, known since ${new Date(member.since).toLocaleString('en')}`);
    const [choose, { firstChild: address, lastChild: page }] = name.children;
    const shownName = nameOf(id.node_id);
    setName(choose, shownName);
    choose.value = id.node_id;
    setAttribute(choose, 'aria-current', member === this.#chosen ? 'true' : null);
    setAttribute(choose, 'title', `Show the keys of ${id.node_id}, generation ${id.generation_id}`);
    const generation = this.#repeated.has(id.node_id) ? ` · generation ${id.generation_id}` : '';
    const tags = [member.role, member.zone].map((tag) => (tag ? `${tag} · ` : '')).join(''); // first, because a narrow cell cuts off the end
    // A generated node id contains the address, and commands need it.
    const host = member.host && member.host !== id.node_id ? `${member.host} · ` : '';
    const place = shownName === id.node_id ? host + id.gossip_advertise_addr : id.node_id;
    setText(address, tags + place + generation + (self ? ' · this member' : ''));
    setAttribute(page, 'href', self ? null : pageOf(member.http));
    setAttribute(page, 'aria-label', `dashboard of ${shownName}`);
    page.hidden = !page.hasAttribute('href');
    setText(service, serviceText(this.#model.offersOf(member)));
    setAttribute(service, 'title', service.textContent);
    setText(phi, self ? '–' : phiText(vitals?.phi));
    drawSpark(line.firstChild, member.history, this.#model.threshold);
    setText(silence, self ? '–' : duration(vitals?.silence_ms));
    setText(heartbeat, count(vitals?.heartbeat));
    setText(keys, count(member.keys));
    setText(version, count(member.maxVersion));
  }
}

/** @param {string|null} http the advertised address, which starts with https if the member uses TLS */
function pageOf(http) {
  try {
    return http && new URL(`${http.startsWith('https:') ? '' : 'http:'}${http}/dashboard`).href;
  } catch {
    return null; // the advertised address is untrusted
  }
}

const SVG = 'http://www.w3.org/2000/svg';

function spark() {
  const svg = document.createElementNS(SVG, 'svg');
  svg.setAttribute('class', 'spark');
  svg.setAttribute('viewBox', `0 0 ${SPARK_WIDTH} ${SPARK_HEIGHT}`);
  svg.setAttribute('preserveAspectRatio', 'none');
  svg.setAttribute('aria-hidden', 'true'); // the previous column has the latest value
  const base = document.createElementNS(SVG, 'line');
  for (const [name, value] of [['x1', 0], ['x2', SPARK_WIDTH], ['y1', SPARK_HEIGHT - 1], ['y2', SPARK_HEIGHT - 1]]) {
    base.setAttribute(name, String(value));
  }
  svg.append(base, document.createElementNS(SVG, 'path'));
  return svg;
}

function drawSpark(svg, history, top) {
  setAttribute(svg.lastChild, 'd', history.path(SPARK_WIDTH, SPARK_HEIGHT - 2, top));
}
