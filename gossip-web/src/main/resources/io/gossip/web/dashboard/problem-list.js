// SPDX-License-Identifier: Apache-2.0
/**
 * The top of the page: the verdict of this member's health checks, and its problems with their remedies. Panels add what
 * they find wrong with the cluster, which is no fault of this member and so fails none of its checks.
 */

import { ApiError, api } from './api.js';
import { byId, el, setText } from './dom.js';
import { plural } from './format.js';
import { withNames } from './names.js';

const PERIOD_MILLIS = 2_000;
const GRACE_MILLIS = 3_000; // an election or a singleton's handover ends sooner

/** @typedef {{kind: string, message: string}} Finding a problem of the member with the same kind replaces it */

export class ProblemList {
  #shown = '';
  #problems = null;
  /** @type {Map<Function, (Finding & {since: number, seen: number})[]>} */
  #findings = new Map();

  constructor() {
    this.#follow();
  }

  /** @returns {(findings: Finding[]) => void} a function that replaces the findings of one panel */
  reporter() {
    const report = (findings) => {
      const since = new Map(this.#findings.get(report)?.map((known) => [known.kind, known.since]));
      const now = performance.now();
      const start = this.#findings.has(report) ? now : -Infinity; // a page must not open with a false all-clear
      this.#findings.set(report, findings.map((one) => ({ ...one, since: since.get(one.kind) ?? start, seen: now })));
      this.#draw();
    };
    return report;
  }

  async #follow() {
    try {
      if (!document.hidden) this.#problems = (await api.problems()).problems;
    } catch (failure) {
      if (!(failure instanceof ApiError)) throw failure; // the event stream reports a lost connection
      this.#problems = null; // an old verdict would mislead
    }
    this.#draw();
    setTimeout(() => this.#follow(), PERIOD_MILLIS);
  }

  #draw() {
    const problems = this.#problems;
    byId('health').hidden = problems === null;
    if (problems === null) return;
    const findings = [...this.#findings.values()].flat().filter(({ kind, since, seen }) => seen - since >= GRACE_MILLIS && !problems.some((own) => own.kind === kind));
    const lines = [
      ...[...problems].sort((a, b) => b.down - a.down).map(({ down, message }) => [down ? 'Down: ' : 'Degraded: ', withNames(message)]),
      ...findings.map(({ message }) => ['Cluster: ', withNames(message)]),
    ];
    const text = JSON.stringify(lines);
    if (text === this.#shown) return; // redrawing would clear the user's selection
    this.#shown = text;
    byId('problems').replaceChildren(...lines.map(([label, message]) => el('li', {}, el('b', {}, label), message)));
    const [state, verdict] = verdictOf(problems, findings);
    byId('health').dataset.state = state;
    setText(byId('verdict'), verdict);
  }
}

function verdictOf(problems, findings) {
  const amount = plural(problems.length, 'problem');
  const cluster = findings.length ? `, and the cluster has ${findings.length} more` : '';
  if (problems.some(({ down }) => down)) return ['down', `This member is down, with ${amount}${cluster}`];
  if (problems.length) return ['degraded', `This member is degraded, with ${amount}${cluster}`];
  if (findings.length) return ['degraded', `The cluster has ${plural(findings.length, 'problem')}`];
  return ['up', 'This member reports no problems'];
}
