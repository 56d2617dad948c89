// SPDX-License-Identifier: Apache-2.0
/** The keys of one member, found by prefix; those of this member can be changed. */

import { ApiError, api } from './api.js';
import { keyOf } from './cluster-model.js';
import { setValue, valueCell } from './dialogs.js';
import { debounce, throttle, byId, el, enter, setAttribute, setName, setText } from './dom.js';
import { count, plural } from './format.js';
import { KeyEditor } from './key-editor.js';
import { KeyList, compareKeys } from './key-list.js';
import { VirtualTable } from './virtual-table.js';

const PAGE = 500;
const NEAR_THE_END = 100; // rows before the last one at which the next page is loaded
const FIRST_RETRY_MILLIS = 2_000;
const MAX_RETRY_MILLIS = 30_000; // an attempt may download the complete state

export class KeysPanel {
  #model;
  #table;
  #editor;
  #chosen = ''; // the text by which the model finds the member
  #identityKey = ''; // the identity of the generation that this text stood for last
  #owner = null; // the identity that the node sent with the rows in the table
  #list = new KeyList('', false);
  #request = new AbortController();
  #loading = false;
  #missed = []; // publications that arrived while a page was loading; the page may not include them
  #error = ''; // why the latest page did not load
  #retry = 0;
  #retryMillis = 0;
  #wanted = null; // a newly set key to scroll to
  #needed = false; // once set, the panel stays open, so that it does not close while the user works in it

  /** @param {import('./cluster-model.js').ClusterModel} model */
  constructor(model) {
    this.#model = model;
    this.#editor = new KeyEditor((key) => this.#reveal(key));
    this.#table = new VirtualTable(byId('key-view'), {
      key: (entry) => entry.key,
      create: () => this.#createRow(),
      update: (row, entry) => this.#updateRow(row, entry),
      onScroll: (last) => {
        if (this.#list.more && !this.#error && last > this.#list.items.length - NEAR_THE_END) this.#loadMore();
      },
    });
    byId('keys-show').addEventListener('click', () => {
      this.open();
      byId('key-member').focus();
    });
    const search = () => {
      if (this.#list.prefix !== byId('key-prefix').value || this.#list.reserved !== byId('key-reserved').checked) this.load();
    };
    byId('key-prefix').addEventListener('input', debounce(search, 150));
    for (const id of ['key-prefix', 'key-reserved']) byId(id).addEventListener('change', search);
    byId('key-member').addEventListener('change', () => {
      const field = byId('key-member');
      field.scrollLeft = field.scrollWidth; // generated names differ at the end
      this.#chosen = field.value.trim() ? field.value : field.defaultValue;
      this.load();
    });
  }

  /** Opens the panel even if no member has keys. */
  open() {
    this.#needed = true;
    byId('keys').classList.remove('collapsed');
  }

  #collapseIfUnused() {
    if (this.#needed || this.#model.members.size === 0) return;
    if (this.#model.totals().keys > 0 || byId('key-reserved').checked) this.open();
    else byId('keys').classList.add('collapsed');
  }

  /** Shows the keys of a member. @param {string} name by which the model finds it */
  choose(name) {
    enter(byId('key-member'), name);
  }

  /** Shows this node's own keys, unless the user has chosen others. */
  chooseSelf() {
    const { node_id: self } = this.#model.self;
    const field = byId('key-member');
    const previous = field.defaultValue;
    if (previous === self) return;
    field.defaultValue = self;
    setText(byId('key-form-title'), `Set a key of ${self}`);
    if (this.#chosen === previous) this.choose(self);
  }

  /** Shows a newly set key, and changes the member or prefix if necessary. */
  #reveal(key) {
    this.#wanted = key;
    if (!key.startsWith(byId('key-prefix').value)) enter(byId('key-prefix'), '');
    if (this.#selectedIdentityKey() === keyOf(this.#model.self)) this.#draw();
    else this.choose(this.#model.self.node_id);
  }

  #revealWanted() {
    if (this.#wanted === null || this.#loading || this.#error) return;
    const { items, more } = this.#list;
    const at = items.findIndex((entry) => entry.key === this.#wanted);
    if (at >= 0) {
      this.#table.reveal(at);
      this.#wanted = null;
    } else if (more && compareKeys(this.#wanted, items.at(-1).key) > 0) enter(byId('key-prefix'), this.#wanted);
  }

  /** Loads the first page. */
  load() {
    if (!this.#chosen) return;
    clearTimeout(this.#retry);
    this.#request.abort();
    this.#request = new AbortController();
    this.#loading = false;
    this.#error = '';
    this.#identityKey = this.#selectedIdentityKey();
    this.#list = new KeyList(byId('key-prefix').value, byId('key-reserved').checked);
    this.#list.more = true;
    this.#table.scrollToTop();
    this.#loadMore();
    if (this.#owner && keyOf(this.#owner) === this.#identityKey) return; // the rows stay until the page arrives
    this.#owner = null;
    this.#draw();
  }

  #selectedIdentityKey() {
    return this.#model.byName(this.#chosen)?.key ?? '';
  }

  /** Reloads when the node id refers to another generation, and collapses the panel while it is unused. */
  follow() {
    this.#collapseIfUnused();
    const identityKey = this.#selectedIdentityKey();
    if (identityKey === this.#identityKey) return;
    this.#identityKey = identityKey;
    this.#loadSoon();
  }

  /** @param {object} body a publication about keys */
  apply(body) {
    if (this.#selectedIdentityKey() !== keyOf(body.node)) return;
    if (body.reset) this.#loadSoon();
    else if (this.#loading) this.#missed.push(body);
    else if (this.#applyToRows(body)) this.#drawSoon();
  }

  /** Around a restart, the rows belong to another generation than the model has chosen. */
  #applyToRows(body) {
    return this.#owner !== null && keyOf(this.#owner) === keyOf(body.node) && this.#list.apply(body);
  }

  #loadSoon = debounce(() => this.load(), 200);
  #drawSoon = throttle(() => this.#draw());

  async #loadMore() {
    if (this.#loading) return;
    const list = this.#list;
    const { signal } = this.#request;
    this.#loading = true;
    this.#missed = [];
    try {
      const member = this.#model.byName(this.#chosen);
      const owner = await (member && this.#model.hasSuccessor(member) ? this.#readAll(member, list, signal) : this.#readPage(list, signal));
      if (signal.aborted) return;
      this.#owner = owner;
      this.#error = '';
    } catch (failure) {
      if (signal.aborted) return;
      this.#retryMillis = this.#error ? Math.min(2 * this.#retryMillis, MAX_RETRY_MILLIS) : FIRST_RETRY_MILLIS;
      this.#error = failure instanceof ApiError ? failure.message : String(failure);
      // The keys of a member that is not listed are loaded when it appears.
      if (this.#identityKey) this.#retry = setTimeout(() => this.#loadMore(), this.#retryMillis);
    }
    for (const body of this.#missed) this.#applyToRows(body);
    this.#loading = false;
    this.#draw();
  }

  /** Appends the next page to the list, or starts again if the member has restarted since the previous one. @returns {Promise<object>} the identity of its member */
  async #readPage(list, signal) {
    const query = { prefix: list.prefix, reserved: list.reserved, after: list.items.at(-1)?.key, limit: PAGE };
    const page = await api.keys(this.#model.nodeIdOf(this.#chosen), query, signal);
    if (list.items.length && keyOf(page.node) !== keyOf(this.#owner)) this.load();
    else list.append(page.keys, page.more);
    return page.node;
  }

  /** Fills the list for a generation whose node id would select its successor. @returns {Promise<object>} its identity */
  async #readAll(member, list, signal) {
    const { node_states: states } = (await api.state(signal)).cluster_state;
    list.fill(states.find((state) => keyOf(state.chitchat_id) === member.key)?.key_values ?? {});
    return member.id;
  }

  #draw() {
    const { items } = this.#list;
    this.#table.show(items);
    const [tally, note] = this.#describe();
    setText(byId('keys-tally'), tally);
    byId('keys-empty').hidden = items.length > 0;
    setText(byId('keys-empty'), note);
    this.#revealWanted();
  }

  /** @returns {string[]} the tally, which has a total only once all is loaded, and the note for an empty table */
  #describe() {
    const { items, more, prefix } = this.#list;
    if (!more) return [plural(items.length, 'key'), prefix ? 'No key has this prefix.' : 'This member has no keys.'];
    if (items.length) return [`first ${count(items.length)}, ${this.#error ? 'the next did not load' : 'more below'}`, ''];
    return this.#error ? ['not loaded', `Cannot load the keys: ${this.#error}`] : ['', 'Loading…'];
  }

  #createRow() {
    const row = el('tr', {}, el('td', { class: 'c-key' }), valueCell('c-value'), el('td', { class: 'c-number' }));
    const edit = el('button', { type: 'button', class: 'quiet', onclick: () => this.#editor.edit(row.entry, row.generation) }, 'Edit');
    const remove = el('button', { type: 'button', class: 'quiet', onclick: () => this.#remove(row) }, 'Delete');
    row.append(el('td', { class: 'c-status muted' }), el('td', { class: 'c-acts' }, edit, ' ', remove));
    return row;
  }

  #updateRow(row, entry) {
    const [key, value, version, status, acts] = row.cells;
    row.entry = entry;
    row.generation = this.#owner.generation_id;
    setName(key, entry.key);
    setAttribute(key, 'title', entry.key);
    setValue(value, entry.key, entry.value);
    setText(version, count(entry.version));
    setText(status, entry.status === 'DeleteAfterTtl' ? 'expires' : entry.status);
    const own = this.#model.isSelf(this.#owner) && !entry.key.startsWith('gossip:');
    const [edit, remove] = acts.children;
    edit.hidden = remove.hidden = !own;
    setAttribute(edit, 'aria-label', `Edit ${entry.key}`);
    setAttribute(remove, 'aria-label', `Delete ${entry.key}`);
    setAttribute(row, 'class', entry.fresh ? 'fresh' : '');
  }

  async #remove({ entry, generation }) {
    if (await this.#editor.remove(entry, generation)) byId('key-view').focus();
  }
}
