// SPDX-License-Identifier: Apache-2.0
/** The dialogs that show a long text, and that confirm a deletion. */

import { byId, el, oneLine, setAttribute, setText } from './dom.js';

const MAX_TOOLTIP_LENGTH = 2_000;

/** @param {string} title @param {string} text */
export function showText(title, text) {
  setText(byId('text-title'), title);
  setText(byId('text-body'), text);
  byId('text-dialog').showModal();
  byId('text-body').scrollTop = 0;
}

/** Creates a table cell for a value that may not fit. A tooltip alone would need a mouse. @param {string} className */
export function valueCell(className) {
  const open = el('button', { type: 'button', class: 'link value', 'aria-haspopup': 'dialog', onclick: () => showText(...open.shown) });
  return el('td', { class: className }, open);
}

/** @param {HTMLElement} cell from {@link valueCell} @param {string} title of its dialog @param {string} value */
export function setValue(cell, title, value) {
  const open = cell.firstChild;
  open.shown = [title, value];
  open.hidden = value.trim() === '';
  setText(open, value);
  setAttribute(cell, 'title', value.slice(0, MAX_TOOLTIP_LENGTH));
}

/** @param {string} key @returns {Promise<boolean>} whether the user has confirmed */
export function confirmDeletion(key) {
  const dialog = byId('delete-dialog');
  setText(byId('delete-key'), oneLine(key));
  dialog.returnValue = '';
  dialog.showModal();
  return new Promise((resolve) => dialog.addEventListener('close', () => resolve(dialog.returnValue === 'delete'), { once: true }));
}

/** Keeps the second half of a double click from pressing a button or moving the focus. @param {HTMLElement} element */
export function ignoreSecondClick(element) {
  for (const type of ['mousedown', 'click']) {
    element.addEventListener(type, (event) => {
      if (event.detail > 1) event.preventDefault();
    });
  }
}

ignoreSecondClick(byId('delete-dialog')); // it can open under the pointer
