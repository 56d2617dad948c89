// SPDX-License-Identifier: Apache-2.0
/** DOM helpers for all panels. Text is always inserted as text, never as markup. */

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
    else element.setAttribute(name, value);
  }
  element.append(...children);
  return element;
}

/** Sets text only if it differs, which avoids needless layout and screen reader announcements. */
export function setText(node, text) {
  if (node.textContent !== text) node.textContent = text;
}

const TAIL = 18; // characters

/**
 * Shows a name. If it does not fit, its end stays visible, because generated names and paths differ there.
 *
 * @param {HTMLElement} node
 * @param {string} name
 * @param {string} [more] a suffix
 */
export function setName(node, name, more = '') {
  if (node.textContent === name + more) return;
  let cut = name.length - TAIL;
  if ((name.charCodeAt(cut) & 0xfc00) === 0xdc00) cut -= 1; // never split a surrogate pair
  if (cut < 2) {
    node.textContent = name + more;
    return;
  }
  const head = el('span', { class: 'head' }, name.slice(0, cut));
  const tail = name.slice(cut) + more;
  head.style.maxWidth = `calc(100% - ${tail.length}ch)`;
  node.replaceChildren(head, tail);
}

/** Sets the value of a field and fires its change event. */
export function enter(field, value) {
  field.value = value;
  field.dispatchEvent(new Event('change', { bubbles: true }));
}

/** Sets or, with null, removes an attribute, only if that changes it. */
export function setAttribute(node, name, value) {
  if (value === null) node.removeAttribute(name);
  else if (node.getAttribute(name) !== value) node.setAttribute(name, value);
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
