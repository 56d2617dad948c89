// SPDX-License-Identifier: Apache-2.0
/** A text that is edited in a text area, which turns every line break into LF. The draft remembers which kind each one was. */

const LINE_BREAK = /\r\n|\r|\n/g;

export class TextDraft {
  #shown;
  #breaks;
  #firstBreak;

  /** @param {string} original */
  constructor(original) {
    this.#shown = original.replace(LINE_BREAK, '\n');
    this.#breaks = original.match(LINE_BREAK) ?? [];
    this.#firstBreak = this.#breaks[0] ?? '\n';
  }

  /** Applies one edit, which replaces one range. A new line break is like the one before it. @param {string} typed the text area's new value */
  update(typed) {
    const old = this.#shown;
    const shortest = Math.min(old.length, typed.length);
    let start = 0;
    while (start < shortest && old[start] === typed[start]) start++;
    let end = 0;
    while (start + end < shortest && old.at(-1 - end) === typed.at(-1 - end)) end++;
    const first = breaksIn(old.slice(0, start));
    const replaced = this.#breaks.splice(first, breaksIn(old.slice(start, old.length - end)));
    const length = breaksIn(typed.slice(start, typed.length - end));
    const inserted = Array.from({ length }, (_, i) => replaced[i] ?? this.#breaks[first - 1] ?? this.#firstBreak);
    this.#breaks = [...this.#breaks.slice(0, first), ...inserted, ...this.#breaks.slice(first)];
    this.#shown = typed;
  }

  /** The text with its real line breaks. */
  get text() {
    let next = 0;
    return this.#shown.replaceAll('\n', () => this.#breaks[next++]);
  }
}

function breaksIn(text) {
  return text.split('\n').length - 1;
}
