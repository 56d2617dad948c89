// SPDX-License-Identifier: Apache-2.0
/** Sets and deletes keys of this member, and shows the result. */

import { api, has } from './api.js';
import { byId, setText } from './dom.js';
import { shorten } from './format.js';

const HINTS = {
  401: has('TOKENS') ? 'click Token to enter a bearer token' : 'reload the page to log in',
  403: 'permission denied',
  413: 'key and value are too large',
};

export class KeyEditor {
  #onSet;

  /** @param {(key: string) => void} onSet called after a key was set */
  constructor(onSet) {
    this.#onSet = onSet;
    byId('key-form').addEventListener('submit', (event) => {
      event.preventDefault();
      this.#set();
    });
  }

  /** Puts an entry into the form. */
  edit(entry) {
    byId('new-key').value = entry.key;
    byId('new-value').value = entry.value;
    byId('new-ttl').checked = entry.status === 'DeleteAfterTtl';
    byId('new-value').focus();
  }

  /** @param {string} key @returns {Promise<boolean>} whether it is deleted */
  async remove(key) {
    return this.#report(`Deleted ${shorten(key, 60)}`, () => api.deleteKey(key));
  }

  async #set() {
    const key = byId('new-key').value;
    const done = await this.#report(
      (response) => `Set ${shorten(key, 60)}, version ${response.version}`,
      () => api.setKey(key, byId('new-value').value, byId('new-ttl').checked),
    );
    if (!done) return;
    byId('key-form').reset();
    byId('new-key').focus();
    this.#onSet(key);
  }

  async #report(success, action) {
    const outcome = byId('key-outcome');
    try {
      const response = await action();
      outcome.classList.remove('failed');
      setText(outcome, typeof success === 'string' ? success : success(response));
      return true;
    } catch (failure) {
      outcome.classList.add('failed');
      const hint = HINTS[failure.status];
      setText(outcome, `Failed: ${failure.message}${hint && hint !== failure.message ? ` (${hint})` : ''}`);
      return false;
    }
  }
}
