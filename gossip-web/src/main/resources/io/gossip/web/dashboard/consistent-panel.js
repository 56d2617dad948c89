// SPDX-License-Identifier: Apache-2.0
/** The Raft group, and one page of its locks, maps or counters. Hidden while no member uses consistent data. */

import { ApiError, api } from './api.js';
import { byId, debounce, el, setText } from './dom.js';
import { count, duration, plural, share, size } from './format.js';
import { nameOf, withNames } from './names.js';

const PERIOD_MILLIS = 2_000;
const IDLE_PERIOD_MILLIS = 5_000; // while this member does not use consistent data
const SILENT_MILLIS = 2_000;

/** The heading, the class and the text of each column after the name. */
const COLUMNS = {
  locks: [
    ['Holder', 'c-what mono', (lock) => nameOf(lock.holder)],
    ['Token', 'c-token mono', (lock) => String(lock.token)],
    ['Waiters', 'c-amount', (lock) => count(lock.waiters)],
  ],
  maps: [
    ['Entries', 'c-amount', (map) => count(map.entries)],
    ['Size', 'c-amount', (map) => size(map.bytes)],
  ],
  counters: [['Size', 'c-amount', (counter) => size(counter.bytes)]],
};

export class ConsistentPanel {
  #group = { takes_part: false };
  #announcedVoters = [];
  #cursors = []; // one for each page before the current one
  #next = null;
  #latestRequest = 0;
  #shown = new Map();

  constructor() {
    const rewind = () => this.#turnTo([]);
    let prefix = byId('consistent-prefix').value;
    const search = () => {
      if (prefix === byId('consistent-prefix').value) return; // leaving the field must not undo a click on "Next"
      prefix = byId('consistent-prefix').value;
      rewind();
    };
    byId('consistent-prefix').addEventListener('input', debounce(search, 150));
    byId('consistent-prefix').addEventListener('change', search);
    byId('consistent-kind').addEventListener('change', rewind);
    byId('consistent-previous').addEventListener('click', () => this.#turnTo(this.#cursors.slice(0, -1)));
    byId('consistent-next').addEventListener('click', () => this.#next !== null && this.#turnTo([...this.#cursors, this.#next]));
    this.#follow();
  }

  /** Sets the voters according to gossip, which are all that a member without consistent data knows. */
  setAnnouncedVoters(voters) {
    this.#announcedVoters = voters;
    this.#drawGroup();
  }

  async #follow() {
    try {
      if (!document.hidden) await this.#load();
    } catch (failure) {
      if (!(failure instanceof ApiError)) throw failure; // the event stream reports a lost connection
    } finally {
      setTimeout(() => this.#follow(), this.#group.takes_part ? PERIOD_MILLIS : IDLE_PERIOD_MILLIS);
    }
  }

  async #load() {
    this.#group = await api.group();
    this.#drawGroup();
    const [response] = this.#group.voters?.length ? await Promise.all([api.consistent().catch(ignore), this.#loadPage()]) : [];
    const summary = response?.takes_part ? response : undefined;
    this.#drawSummary(summary);
  }

  #turnTo(cursors) {
    this.#cursors = cursors;
    this.#next = null;
    byId('consistent-view').scrollTop = 0;
    if (this.#group.voters?.length) this.#loadPage();
  }

  async #loadPage() {
    const request = (this.#latestRequest += 1);
    const kind = byId('consistent-kind').value || 'locks';
    let page = { [kind]: [], next: null };
    let note = `No matching ${kind}.`;
    try {
      page = await api.consistentPage(kind, byId('consistent-prefix').value, this.#cursors.at(-1));
    } catch (failure) {
      ignore(failure);
      note = failure.message;
    }
    if (request === this.#latestRequest) this.#drawPage(kind, page, note);
  }

  #drawGroup() {
    const group = this.#group;
    byId('consistent').hidden = byId('consistent-link').hidden = !group.takes_part && this.#announcedVoters.length === 0;
    byId('consistent-listing').hidden = !group.voters?.length;
    setText(byId('group-state'), withNames(group.takes_part ? ownGroup(group) : announcedGroup(this.#announcedVoters)));
    byId('group-state').classList.toggle('trouble', Boolean(group.trouble));
    this.#fill('group-warnings', (group.warnings ?? []).map(withNames), (warning) => el('li', {}, warning));
  }

  #drawSummary(summary) {
    byId('consistent-meter').hidden = !summary;
    const amounts = summary ? [plural(summary.locks, 'held lock'), plural(summary.maps, 'map'), plural(summary.counters, 'counter')] : [];
    if (summary && summary.source !== summary.leader) amounts.push(`as ${nameOf(summary.source)} last knew them`);
    setText(byId('consistent-tally'), amounts.join(', '));
    setText(byId('consistent-usage'), summary ? usage(summary) : '');
    byId('consistent-meter').value = summary ? summary.bytes / summary.limit_bytes : 0;
    const replicas = (summary?.replicas ?? []).filter((replica) => replica.silence_ms !== null);
    const facts = replicas.map((replica) => [nameOf(replica.node_id), replica.node_id === summary.leader ? 'leader' : progress(replica)]).sort();
    this.#fill('group-replicas', facts, ([name, text]) => el('li', {}, name, el('span', { class: 'muted' }, ` ${text}`)));
  }

  #drawPage(kind, page, note) {
    const items = page[kind] ?? [];
    const columns = [['Name', 'c-text mono', (item) => item.name], ...COLUMNS[kind]];
    this.#next = page.next ?? null;
    this.#fill('consistent-headings', columns, ([heading, style]) => el('th', { scope: 'col', class: style.split(' ')[0] }, heading));
    const rows = items.map((item) => columns.map(([, style, text]) => [style, text(item)]));
    this.#fill('consistent-rows', rows, (row) => el('tr', {}, ...row.map(([style, text]) => el('td', { class: style, title: text }, text))));
    byId('consistent-empty').hidden = items.length > 0;
    setText(byId('consistent-empty'), note);
    setText(byId('consistent-page'), `Page ${count(this.#cursors.length + 1)}`);
    byId('consistent-previous').disabled = this.#cursors.length === 0;
    byId('consistent-next').disabled = this.#next === null;
  }

  /** Replaces the children of an element only if they differ, because redrawing would clear the user's selection. */
  #fill(id, items, create) {
    const image = JSON.stringify(items);
    if (image !== this.#shown.get(id)) byId(id).replaceChildren(...items.map(create));
    this.#shown.set(id, image);
  }
}

function ignore(failure) {
  if (!(failure instanceof ApiError)) throw failure;
}

function usage({ bytes, limit_bytes: limit }) {
  return `${size(bytes)} of ${size(limit)} (${share(bytes, limit)})`;
}

function progress({ votes, lag, silence_ms: silence }) {
  const behind = lag === null ? 'needs the state' : `lag ${plural(lag, 'entry', 'entries')}`;
  return `${votes ? 'voter' : 'learner'}, ${behind}${silence < SILENT_MILLIS ? '' : `, silent for ${duration(silence)}`}`;
}

function ownGroup({ group, leader, voters, live_voters: live, voter_zones: zones, durable, refused, trouble }) {
  const about = (voter) => [Object.hasOwn(zones, voter) && zones[voter], live.includes(voter) ? trouble && 'live' : 'missing'].filter(Boolean).join(', ');
  const names = voters.map((voter) => nameOf(voter) + (about(voter) && ` (${about(voter)})`)).sort();
  const state = trouble ? 'Consistent data is unavailable; the top of the page says why.' : `Consistent data is available, ${durable ? 'and durable' : 'but not durable'}. Leader: ${leader}.`;
  const details = group ? ` Group ${group}, voters: ${names.join(', ') || 'none'}.` : '';
  return `${state}${details} ${plural(refused, 'operation')} rejected at this member.`;
}

function announcedGroup(voters) {
  const groups = new Set(voters.map((voter) => voter.group)).size;
  if (groups > 1) return `${groups} Raft groups exist.`;
  const leader = voters.find((voter) => voter.leads);
  const names = voters.map((voter) => voter.node_id).join(', ');
  return `The voters are ${names}; ${leader ? `the leader is ${leader.node_id}` : 'there is no leader'}. Their dashboards list the locks, maps and counters.`;
}
