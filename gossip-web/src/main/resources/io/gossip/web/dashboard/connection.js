// SPDX-License-Identifier: Apache-2.0
/** Shows the connection status, and manages the dialog for the bearer token. */

import { has, token } from './api.js';
import { byId, setText } from './dom.js';
import { clock } from './format.js';

export class Connection {
  #since = null;

  /** @param {() => void} onToken called when the token changes */
  constructor(onToken) {
    const dialog = byId('token-dialog');
    byId('token-open').addEventListener('click', () => {
      byId('token-value').value = token.get();
      dialog.showModal();
    });
    const use = (value) => {
      token.set(value);
      byId('token-value').value = '';
      onToken();
    };
    byId('token-form').addEventListener('submit', () => use(byId('token-value').value.trim()));
    byId('token-forget').addEventListener('click', () => {
      use('');
      dialog.close();
    });
    byId('token-cancel').addEventListener('click', () => dialog.close());
  }

  live() {
    this.#since = null;
    this.#show('live', 'Connected', '');
  }

  /** Reports a request that is still open, because a frozen node keeps its connections. @param {Date} sent */
  silent(sent) {
    if (document.body.dataset.state !== 'live') return;
    this.#since = sent;
    this.#show('silent', 'No response', `The node has not responded since ${clock(sent)}. The data shown may be out of date.`);
  }

  /** Ends a silence. */
  responded() {
    if (document.body.dataset.state === 'silent') this.live();
  }

  /** @param {import('./api.js').ApiError} failure */
  lost(failure) {
    this.#since ??= new Date();
    if (failure.status === 401 || failure.status === 403) {
      const remedy = has('TOKENS') ? ' Click Token to enter a bearer token.' : ' Reload the page to log in.';
      const hint = failure.status === 401 ? remedy : ''; // a 403 names its own remedy
      this.#show('lost', 'Access denied', `Access is denied: ${failure.message}.${hint}`);
      return;
    }
    const why = failure.status ? `${failure.message} (${failure.status})` : failure.message;
    this.#show('lost', 'Reconnecting…', `No connection since ${clock(this.#since)}: ${why}. The data shown may be out of date. Retrying automatically.`);
  }

  #show(state, text, trouble) {
    document.body.dataset.state = state;
    byId('connection').dataset.state = state;
    setText(byId('connection-text'), text);
    byId('trouble').hidden = !trouble;
    setText(byId('trouble'), trouble);
  }
}
