// SPDX-License-Identifier: Apache-2.0
/** The client for the parts of the node's HTTP API that the dashboard uses. */

import { parseJson } from './json.js';

const BASE = new URL('../api/v1/', import.meta.url);
const TOKEN = 'gossip.token';
const TIMEOUT_MILLIS = 15_000;

/** A failed request. The status is 0 if there was no response. */
export class ApiError extends Error {
  /** @param {number} status @param {string} detail */
  constructor(status, detail) {
    super(detail);
    this.status = status;
  }
}

/** @param {string} feature @returns {boolean} false if the dashboard is mounted in an application, and lacks it there */
export const has = (feature) => !document.documentElement.dataset.without.split(' ').includes(feature);

let currentToken = has('TOKEN_STORAGE') ? (sessionStorage.getItem(TOKEN) ?? '') : '';

/** The bearer token of this tab, or an empty string. A mount does not store it, because the application's pages could read it. */
export const token = {
  get: () => currentToken,
  set: (value) => {
    currentToken = value;
    if (!has('TOKEN_STORAGE')) return;
    if (value) sessionStorage.setItem(TOKEN, value);
    else sessionStorage.removeItem(TOKEN);
  },
};

/**
 * Sends a request.
 *
 * @param {string} path relative to /api/v1/
 * @param {RequestInit} [init]
 * @returns {Promise<Response>} a response with a 2xx status
 * @throws {ApiError} for any other outcome, with the node's problem detail
 */
export async function send(path, init = {}) {
  const headers = new Headers(init.headers);
  try {
    if (token.get()) headers.set('Authorization', `Bearer ${token.get()}`);
  } catch {
    throw new ApiError(401, 'the token is not valid, because it contains a character such as a curly quote or an invisible space');
  }
  let response;
  try {
    response = await fetch(new URL(path, BASE), { cache: 'no-store', credentials: 'same-origin', ...init, headers });
  } catch (failure) {
    throw new ApiError(0, failure.name === 'TimeoutError' ? 'the request timed out; check the load of the node and the network' : 'the node is unreachable; check that it is running');
  }
  if (response.redirected && response.headers.get('Content-Type')?.startsWith('text/html')) {
    throw new ApiError(401, `the request was redirected to the page ${new URL(response.url).pathname}`);
  }
  if (!response.ok) throw new ApiError(response.status, await detailOf(response));
  return response;
}

async function detailOf(response) {
  try {
    return (await response.json()).detail || response.statusText;
  } catch {
    return response.statusText || `status ${response.status}`;
  }
}

async function json(path, init, onHeaders) {
  const response = await send(path, { signal: AbortSignal.timeout(TIMEOUT_MILLIS), ...init });
  onHeaders?.();
  try {
    return parseJson(await response.text());
  } catch {
    throw new ApiError(0, 'the response is incomplete or not JSON; try again, and check any proxy in front of the node');
  }
}

export const api = {
  cluster: () => json('cluster'),
  node: () => json('node'),
  members: () => json('members?state=all'),
  offers: () => json('offers'),
  /** @param {() => void} onHeaders called when the response begins, which can be long before its end on a slow link */
  vitals: (onHeaders) => json('vitals', {}, onHeaders),
  metrics: async () => (await send('../../metrics', { signal: AbortSignal.timeout(TIMEOUT_MILLIS) })).text(),
  /** The Raft group, as this member sees it. */
  group: () => json('group'),
  /** The size of the consistent data, and the progress of the voters. */
  consistent: () => json('consistent'),
  /** One page of the locks, maps or counters, starting after a given name. */
  consistentPage: (kind, prefix, after) => json(`consistent/${kind}?${new URLSearchParams(after === undefined ? { prefix } : { prefix, after })}`),
  singletons: () => json('singletons'),
  /** The diagnosis of this member, with commands for the URL of this page. */
  findings: () => json(`findings?${new URLSearchParams({ url: BASE.origin + BASE.pathname.replace(/\/api\/v1\/$/, '') })}`),
  /** The cluster manager's largest maps. */
  maps: () => json('maps'),
  /** The clustered event bus, with the first thousand addresses that begin with a prefix. */
  bus: (prefix, internal) => json(`bus?${new URLSearchParams({ prefix, hide_internal: String(!internal) })}`),
  /** One page of a member's keys with a prefix, starting after a given key. */
  keys: (nodeId, { prefix, reserved, after, limit }, signal) => {
    const query = new URLSearchParams({ node_id: nodeId, prefix, reserved: String(reserved), limit: String(limit) });
    if (after !== undefined) query.set('after', after);
    return json(`keys?${query}`, { signal });
  },
  /** The complete state. Only it has the keys of a generation that has a successor. */
  state: (signal) => json('../../', { signal, headers: { Accept: 'application/json' } }),
  /** Sets a key. With an entity tag, it fails with 412 unless the entry still has that tag. */
  setKey: (key, value, ttl, tag) =>
    json(`keys?${new URLSearchParams({ key, ttl: String(ttl) })}`, {
      method: 'PUT',
      headers: { 'Content-Type': 'text/plain; charset=utf-8', ...(tag && { 'If-Match': tag }) },
      body: value,
    }),
  /** Deletes a key, and fails with 412 unless the entry still has the entity tag. */
  deleteKey: (key, tag) => json(`keys?${new URLSearchParams({ key })}`, { method: 'DELETE', headers: { 'If-Match': tag } }),
  /** The differences from another member's view, in the member list or in the keys of one member. */
  diff: (nodeId, keysOf) => {
    const query = new URLSearchParams({ node_id: nodeId });
    if (keysOf !== undefined) query.set('keys_of', keysOf);
    return json(`diff?${query}`);
  },
};
