// SPDX-License-Identifier: Apache-2.0
/**
 * Server-sent events over fetch. EventSource cannot send a bearer token, and does not report why it failed.
 */

import { ApiError, send } from './api.js';

const FIRST_RETRY_MILLIS = 250;
const MAX_RETRY_MILLIS = 5_000;
const IDLE_TIMEOUT_MILLIS = 40_000; // longer than the interval of the node's keep-alive comments

/** Parses a stream into events, regardless of chunk boundaries. */
export class EventParser {
  /** The id to resume from: that of the last complete event, or of the preamble. @type {string|null} */
  lastId = null;
  #id = null;
  #rest = '';
  #type = 'message';
  #data = [];

  /**
   * @param {string} chunk
   * @returns {{type: string, data: string}[]} the events that it completed
   */
  push(chunk) {
    const lines = (this.#rest + chunk).split(/\r\n|\n|\r(?!$)/);
    this.#rest = lines.pop();
    const complete = [];
    for (const line of lines) this.#line(line, complete);
    return complete;
  }

  #line(line, complete) {
    if (line === '') {
      this.lastId = this.#id; // only now, so that an incomplete event is sent again after reconnecting
      if (this.#data.length) complete.push({ type: this.#type || 'message', data: this.#data.join('\n') });
      this.#type = 'message';
      this.#data = [];
      return;
    }
    const [, field, value] = /^([^:]*):? ?(.*)$/s.exec(line);
    if (field === 'data') this.#data.push(value);
    else if (field === 'event') this.#type = value;
    else if (field === 'id' && !value.includes('\0')) this.#id = value;
  }
}

/**
 * Reads a stream, and resumes it from the last event whenever it ends.
 *
 * @param {string} path relative to /api/v1/
 * @param {object} handlers
 * @param {() => void} handlers.onOpen called when the stream opens
 * @param {(event: {type: string, data: string}) => void} handlers.onEvent
 * @param {(failure: ApiError, retryMillis: number) => void} handlers.onLost called when the stream fails
 * @returns {{retryNow: () => void, fail: (failure: ApiError) => void}} functions that reconnect immediately, and end the open stream
 */
export function followEvents(path, handlers) {
  let lastId = null;
  let retryMillis = FIRST_RETRY_MILLIS;
  let wake = () => {};
  let stop = () => {};
  let hidden = false;

  async function once() {
    const idleTimeout = new IdleTimeout();
    stop = (failure) => idleTimeout.end(failure);
    try {
      const headers = { Accept: 'text/event-stream' };
      if (lastId) headers['Last-Event-ID'] = lastId;
      const response = await send(path, { headers, signal: idleTimeout.signal });
      handlers.onOpen();
      retryMillis = FIRST_RETRY_MILLIS;
      const parser = new EventParser();
      const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        idleTimeout.restart();
        const events = parser.push(part.value);
        lastId = parser.lastId ?? lastId;
        events.forEach(handlers.onEvent);
      }
      throw new ApiError(0, 'the node ended the stream');
    } finally {
      idleTimeout.end();
    }
  }

  async function forever() {
    for (;;) {
      try {
        await once();
      } catch (failure) {
        const known = failure instanceof ApiError ? failure : new ApiError(0, 'the connection was lost');
        if (!hidden) handlers.onLost(known, retryMillis);
      }
      await new Promise((resolve) => {
        wake = resolve;
        setTimeout(resolve, retryMillis);
      });
      retryMillis = Math.min(retryMillis * 2, MAX_RETRY_MILLIS);
    }
  }

  // The back/forward cache keeps a page's connections open, and browsers allow only six per host.
  addEventListener('pagehide', () => {
    hidden = true;
    stop();
  });
  addEventListener('pageshow', () => {
    hidden = false;
    wake();
  });
  forever();
  return { retryNow: () => wake(), fail: (failure) => stop(failure) };
}

/** Aborts an idle stream, because a silently broken connection looks like one without events. */
class IdleTimeout {
  #abort = new AbortController();
  #timer = 0;

  constructor() {
    this.restart();
  }

  get signal() {
    return this.#abort.signal;
  }

  restart() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#abort.abort(), IDLE_TIMEOUT_MILLIS);
  }

  end(reason) {
    clearTimeout(this.#timer);
    this.#abort.abort(reason);
  }
}
