// SPDX-License-Identifier: Apache-2.0
/** DOM helpers for all panels. Text is always inserted as text, never as markup. */

const CONTROL = /(?![\t\n])[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;
const LABELS = new Set(['title', 'aria-label']);

/** Escapes control characters as the command line does. They are invisible, or reorder the text around them. */
export function visible(text) {
  return text.replace(CONTROL, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Also escapes line breaks, which a name would otherwise show as a space, or not at all. */
export function oneLine(text) {
  return visible(text).replaceAll('\n', '\\u000a');
}

/**
 * @param {string} id of an element that the page is known to have
 * @returns {HTMLElement}
 */
export function byId(id) {
  const element = document.getElementById(id);
  if (!element) throw new Error(`the page has no element #${id}; reload it, and report this bug if it persists`);
  return element;
}

/**
 * Builds an element.
 *
 * @param {string} tag
 * @param {Object<string, string|Function>} [attributes] `onclick` and the like take a function
 * @param {...(Node|string)} children strings become text
 * @returns {HTMLElement}
 */
export function el(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') element.addEventListener(name.slice(2), value);
    else setAttribute(element, name, value);
  }
  element.append(...children.map((child) => (typeof child === 'string' ? visible(child) : child)));
  return element;
}

/** Sets text only if it differs, which avoids needless layout and screen reader announcements. */
export function setText(node, text) {
  const shown = visible(String(text ?? ''));
  if (node.textContent !== shown) node.textContent = shown;
}

const TAIL = 18; // characters
const MIN_HEAD = 3; // characters; a narrower head has no room for its ellipsis

/**
 * Shows a name. If it does not fit, its end stays visible, because generated names and paths differ there.
 *
 * @param {HTMLElement} node
 * @param {string} text
 * @param {string} [suffix]
 */
export function setName(node, text, suffix = '') {
  const [name, more] = [oneLine(text), visible(suffix)];
  if (node.textContent === name + more) return;
  let cut = name.length - TAIL;
  if ((name.charCodeAt(cut) & 0xfc00) === 0xdc00) cut -= 1; // never split a surrogate pair
  if (cut < 2) {
    node.textContent = name + more;
    return;
  }
  const head = el('span', { class: 'head' }, name.slice(0, cut));
  const tail = name.slice(cut) + more;
  head.style.maxWidth = `max(${MIN_HEAD}ch, 100% - ${tail.length}ch)`;
  node.replaceChildren(head, tail);
}

/** Sets the value of a field and fires its change event. */
export function enter(field, value) {
  field.value = value;
  field.dispatchEvent(new Event('change', { bubbles: true }));
}

/** Sets or, with null, removes an attribute, only if that changes it. */
export function setAttribute(node, name, value) {
  const shown = value && LABELS.has(name) ? visible(value) : value;
  if (shown === null) node.removeAttribute(name);
  else if (node.getAttribute(name) !== shown) node.setAttribute(name, shown);
}

/**
 * Throttles a function: it runs in the next animation frame, but at most once per interval.
 *
 * @param {Function} draw
 * @param {number} [millis] the minimum interval
 * @returns {Function} requests a call
 */
export function throttle(draw, millis = 100) {
  let scheduled = false;
  let last = -Infinity;
  const drawNow = (now) => {
    scheduled = false;
    last = now;
    draw();
  };
  return () => {
    if (scheduled) return;
    scheduled = true;
    const wait = last + millis - performance.now();
    if (wait <= 0) requestAnimationFrame(drawNow);
    else setTimeout(() => requestAnimationFrame(drawNow), wait);
  };
}

/**
 * Debounces a function: it runs once no call has been requested for the given time.
 *
 * @param {Function} action
 * @param {number} millis
 * @returns {Function} requests a call
 */
export function debounce(action, millis) {
  let timer = 0;
  return () => {
    clearTimeout(timer);
    timer = setTimeout(action, millis);
  };
}
