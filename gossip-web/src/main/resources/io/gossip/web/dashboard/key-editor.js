// SPDX-License-Identifier: Apache-2.0
/** Sets and deletes keys of this member, one at a time, and shows the result. */

import { api, has } from './api.js';
import { confirmDeletion, ignoreSecondClick } from './dialogs.js';
import { byId, oneLine, setText } from './dom.js';
import { shorten } from './format.js';
import { TextDraft } from './text-draft.js';

const HINTS = {
  401: has('TOKENS') ? 'click Token to enter a bearer token' : 'reload the page to log in',
  403: 'permission denied',
  413: 'key and value are too large',
};

const SET = {
  pending: 'Setting',
  done: (name, { version }) => `Set ${name}, version ${version}`,
  conflict: 'the key has changed since you clicked Edit; click Edit again, or retype the key to overwrite it',
};

const DELETE = {
  pending: 'Deleting',
  done: (name) => `Deleted ${name}`,
  conflict: 'the key has changed since you clicked Delete; check its new value',
};

export class KeyEditor {
  #onSet;
  /** @type {{key: string, tag?: string}|null} the entry that the form started from; it loses its tag when the user types a key */
  #edited = null;
  #value = new TextDraft('');
  #writing = false;
  #unanswered = new Set(); // the tags of the conditional writes whose outcome is unknown

  /** @param {(key: string) => void} onSet called after a key was set */
  constructor(onSet) {
    this.#onSet = onSet;
    byId('key-form').addEventListener('submit', (event) => {
      event.preventDefault();
      this.#set();
    });
    ignoreSecondClick(byId('key-set')); // after a quick write, it would submit the emptied form
    byId('new-key').addEventListener('input', () => delete this.#edited?.tag);
    byId('new-value').addEventListener('input', () => this.#value.update(byId('new-value').value));
    byId('new-value').addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
      event.preventDefault();
      byId('key-form').requestSubmit();
    });
  }

  /** Puts an entry into the form. @param {object} entry @param {number|bigint} generation of its member */
  edit(entry, generation) {
    if (this.#writing) return;
    this.#edited = { key: entry.key, tag: tagOf(entry, generation) };
    this.#value = new TextDraft(entry.value);
    byId('new-key').value = oneLine(entry.key);
    byId('new-value').value = entry.value;
    byId('new-ttl').checked = entry.status === 'DeleteAfterTtl';
    byId('new-value').focus();
  }

  /**
   * Deletes an entry if the user confirms that, and it has not changed by then.
   *
   * @param {object} entry
   * @param {number|bigint} generation of its member
   * @returns {Promise<boolean>} whether it is deleted
   */
  async remove(entry, generation) {
    if (this.#writing || !(await confirmDeletion(entry.key))) return false;
    return this.#write(DELETE, entry.key, tagOf(entry, generation), (tag) => api.deleteKey(entry.key, tag));
  }

  async #set() {
    if (this.#writing) return;
    const typed = byId('new-key').value;
    // The field cannot hold a line break, so it shows the edited key with escapes.
    const { key, tag } = this.#edited && typed === oneLine(this.#edited.key) ? this.#edited : { key: typed };
    this.#value.update(byId('new-value').value);
    const value = this.#value.text;
    const ttl = byId('new-ttl').checked;
    if (!(await this.#write(SET, key, tag, () => api.setKey(key, value, ttl, tag)))) return;
    this.#edited = null;
    this.#value = new TextDraft('');
    byId('key-form').reset();
    byId('new-key').focus();
    this.#onSet(key);
  }

  /** @returns {Promise<boolean>} whether the write is known to be applied */
  async #write(words, key, tag, send) {
    const name = shorten(oneLine(key), 60);
    this.#setWriting(true);
    show('pending', `${words.pending} ${name}…`);
    try {
      show('done', words.done(name, await send(tag)));
      return true;
    } catch (failure) {
      const hint = failure.status === 412 ? words.conflict : HINTS[failure.status];
      if (!isRefusal(failure)) {
        this.#unanswered.add(tag);
        show('unknown', `The outcome is unknown: ${failure.message}. The member may still apply the change, so look for ${name} in the list.`);
      } else if (failure.status === 412 && this.#unanswered.has(tag)) {
        // Not even an equal value proves that the earlier attempt was applied, because another client may have written it.
        show('unknown', `Not repeated: the key has changed, perhaps because your earlier attempt was applied. Look for ${name} in the list.`);
      } else show('failed', `Failed: ${failure.message}${hint && hint !== failure.message ? ` (${hint})` : ''}`);
      return false;
    } finally {
      this.#setWriting(false);
    }
  }

  /** Disabled controls would lose the focus. */
  #setWriting(writing) {
    this.#writing = byId('new-key').readOnly = byId('new-value').readOnly = writing;
    byId('keys').classList.toggle('writing', writing);
  }
}

function tagOf(entry, generation) {
  return `"${generation}.${entry.version}"`;
}

/** Without a response, or after a timeout in the member or a proxy, the write may be applied nevertheless. */
function isRefusal({ status }) {
  return (status >= 400 && status < 500) || status === 507;
}

function show(state, text) {
  byId('key-outcome').className = `outcome ${state}`;
  setText(byId('key-outcome'), text);
}
