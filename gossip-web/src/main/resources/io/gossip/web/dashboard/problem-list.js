// SPDX-License-Identifier: Apache-2.0
/** The problems of this member, as its health checks report them. */

import { ApiError, api } from './api.js';
import { byId, el } from './dom.js';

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
    }
    setTimeout(() => this.#follow(), PERIOD_MILLIS);
  }

  #draw(problems) {
    const text = JSON.stringify(problems);
    if (text === this.#shown) return; // redrawing would clear the user's selection
    this.#shown = text;
    const item = ({ down, message }) => el('li', { class: down ? 'down' : 'degraded' }, el('b', {}, down ? 'Down: ' : 'Degraded: '), message);
    byId('problems').replaceChildren(...problems.map(item));
  }
}
