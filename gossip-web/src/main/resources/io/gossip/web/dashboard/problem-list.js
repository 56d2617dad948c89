// SPDX-License-Identifier: Apache-2.0
/** The top of the page: the verdict of this member's health checks, and its problems with their remedies. */

import { ApiError, api } from './api.js';
import { byId, el, setText } from './dom.js';
import { plural } from './format.js';

const PERIOD_MILLIS = 2_000;

export class ProblemList {
  #shown = '';

  constructor() {
    this.#follow();
  }

  async #follow() {
    try {
      if (!document.hidden) this.#draw((await api.problems()).problems);
    } catch (failure) {
      if (!(failure instanceof ApiError)) throw failure; // the event stream reports a lost connection
      byId('health').hidden = true; // an old verdict would mislead
    }
    setTimeout(() => this.#follow(), PERIOD_MILLIS);
  }

  #draw(problems) {
    byId('health').hidden = false;
    const text = JSON.stringify(problems);
    if (text === this.#shown) return; // redrawing would clear the user's selection
    this.#shown = text;
    const item = ({ down, message }) => el('li', { class: down ? 'down' : 'degraded' }, el('b', {}, down ? 'Down: ' : 'Degraded: '), message);
    byId('problems').replaceChildren(...[...problems].sort((a, b) => b.down - a.down).map(item));
    const [state, verdict] = verdictOf(problems);
    byId('health').dataset.state = state;
    setText(byId('verdict'), verdict);
  }
}

function verdictOf(problems) {
  const amount = plural(problems.length, 'problem');
  if (problems.some(({ down }) => down)) return ['down', `This member is down, with ${amount}`];
  if (problems.length) return ['degraded', `This member is degraded, with ${amount}`];
  return ['up', 'This member reports no problems'];
}
