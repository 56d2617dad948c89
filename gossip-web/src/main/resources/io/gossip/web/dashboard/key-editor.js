// SPDX-License-Identifier: Apache-2.0
/** Sets and deletes keys of this member, and shows the result. */

import { api, has } from './api.js';
import { confirmDeletion } from './dialogs.js';
import { byId, setText } from './dom.js';
import { shorten } from './format.js';

const HINTS = {
  401: has('TOKENS') ? 'click Token to enter a bearer token' : 'reload the page to log in',
  403: 'permission denied',
  412: 'the key has changed since you clicked Edit; click Edit again, or retype the key to overwrite it',
  413: 'key and value are too large',
};

/** A text area turns every kind of line break into LF. */
function withLineBreaksOf(original, typed) {
  if (typed === original.replace(/\r\n?/g, '\n')) return original;
  return original.includes('\r\n') ? typed.replaceAll('\n', '\r\n') : typed;
}

export class KeyEditor {
  #onSet;
  /** @type {{tag: string, value: string}|null} the entry that the form started from, until the user types another key */
  #edited = null;

  /** @param {(key: string) => void} onSet called after a key was set */
  constructor(onSet) {
    this.#onSet = onSet;
    byId('key-form').addEventListener('submit', (event) => {
      event.preventDefault();
      this.#set();
    });
    byId('new-key').addEventListener('input', () => {
      this.#edited = null;
    });
    byId('new-value').addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
      event.preventDefault();
      byId('key-form').requestSubmit();
    });
  }

  /** Puts an entry into the form. @param {object} entry @param {number|bigint} generation of its member */
  edit(entry, generation) {
    this.#edited = { tag: `"${generation}.${entry.version}"`, value: entry.value };
    byId('new-key').value = entry.key;
    byId('new-value').value = entry.value;
    byId('new-ttl').checked = entry.status === 'DeleteAfterTtl';
    byId('new-value').focus();
  }

  /** @param {string} key @returns {Promise<boolean>} whether it is deleted */
  async remove(key) {
    return (await confirmDeletion(key)) && this.#report(`Deleted ${shorten(key, 60)}`, () => api.deleteKey(key));
  }

  async #set() {
    const key = byId('new-key').value;
    const done = await this.#report(
      (response) => `Set ${shorten(key, 60)}, version ${response.version}`,
      () => api.setKey(key, withLineBreaksOf(this.#edited?.value ?? '', byId('new-value').value), byId('new-ttl').checked, this.#edited?.tag),
    );
    if (!done) return;
    this.#edited = null;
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
