// SPDX-License-Identifier: Apache-2.0
/**
 * The dashboard's entry point. It reads the node's events, polls the vitals, and redraws the panels.
 *
 * The model is a snapshot that events update. It is reloaded when events are missing, and after changes that events do
 * not fully describe, such as a member's key count or service.
 */

import { Agreement } from './agreement.js';
import { ApiError, api, has, token } from './api.js';
import { BusPanel } from './bus-panel.js';
import { ClusterModel } from './cluster-model.js';
import { ComparePanel } from './compare-panel.js';
import { Connection } from './connection.js';
import { ConsistentPanel } from './consistent-panel.js';
import { byId, el, throttle, setText } from './dom.js';
import { showText } from './dialogs.js';
import { EventLog } from './event-log.js';
import { followEvents } from './event-stream.js';
import { parseJson } from './json.js';
import { KeysPanel } from './keys-panel.js';
import { MapsPanel } from './maps-panel.js';
import { ProblemList } from './problem-list.js';
import { MembersPanel } from './members-panel.js';
import { learnNames, nameOf } from './names.js';
import { OverviewPanel } from './overview-panel.js';
import { ServicesPanel } from './services-panel.js';
import { SingletonsPanel } from './singletons-panel.js';
import { syncWithUrl } from './url-state.js';

const DRAW_MILLIS = 200;
const RELOAD_MILLIS = 1_000;
const LARGE_RELOAD_MILLIS = 5_000; // for large clusters
const VITALS_MILLIS = 1_000;
const LARGE_VITALS_MILLIS = 2_000; // for large clusters
const SILENCE_MILLIS = 3_000;
const LARGE_CLUSTER = 300;
const MAX_SUGGESTIONS = 1_000;
const PAST_EVENTS = 500;

const model = new ClusterModel();
const agreement = new Agreement(model);
const overview = new OverviewPanel(model, agreement);
const keys = new KeysPanel(model);
const compare = new ComparePanel(model);
const members = new MembersPanel(model, (member) => {
  keys.open();
  keys.choose(model.selectorOf(member));
  compare.choose(member);
  byId('keys').scrollIntoView({ block: 'nearest' });
});
const services = new ServicesPanel(model, (text) => {
  members.filter(text);
  byId('members').scrollIntoView({ block: 'nearest' });
});
const log = new EventLog();
const problems = new ProblemList(model);
const connection = new Connection(() => {
  agreement.forget();
  stream.retryNow();
});

let waiting = []; // events that arrived while a snapshot was loading
let loading = false;
let stale = true; // whether the cluster id, this node's identity and the listed keys must be reloaded
let firstSequence = null; // the sequence of the first snapshot; earlier events are logged but not applied
let reloadTimer = 0;
let opened = false;
let following = false;
let polling = false;

const draw = throttle(() => {
  overview.draw(performance.now());
  members.draw();
  services.draw();
  keys.follow();
}, DRAW_MILLIS);

const stream = followEvents(`events?past=${PAST_EVENTS}`, {
  onOpen: () => {
    if (opened) log.note('Reconnected', '');
    opened = true;
    following = true;
    stale = true;
    load();
  },
  onEvent: (event) => {
    if (event.type === 'reset') {
      log.note('Some events are missing', parseJson(event.data).reason);
      firstSequence = null;
      stale = true;
      load();
    } else if (event.type === 'members' || event.type === 'keys') onPublication(event.type, parseJson(event.data));
  },
  onLost: (failure) => {
    following = false;
    if (['live', 'silent'].includes(document.body.dataset.state)) log.note('Connection lost', failure.message);
    connection.lost(failure);
  },
});

function onPublication(type, body) {
  const isNew = firstSequence !== null && body.sequence > firstSequence;
  if (loading) waiting.push([type, body]);
  const complete = loading || model.apply(type, body);
  if (type === 'members') {
    const announcement = log.members(body);
    if (isNew && announcement) setText(byId('announcement'), announcement);
  } else {
    log.keys(body);
    if (isNew) keys.apply(body);
  }
  if (!complete || type === 'keys' || body.joined.length) reloadSoon();
  draw();
}

/** Starts the panels that poll. They wait for the first list of members, which has the names that they show. */
function startPolling() {
  polling = true;
  const consistent = new ConsistentPanel();
  new BusPanel((voters) => consistent.setAnnouncedVoters(voters));
  new SingletonsPanel();
  new MapsPanel();
  followOffers();
}

function reloadSoon() {
  if (!reloadTimer) reloadTimer = setTimeout(load, reloadMillis());
}

function reloadMillis() {
  return model.members.size > LARGE_CLUSTER ? LARGE_RELOAD_MILLIS : RELOAD_MILLIS;
}

async function load() {
  clearTimeout(reloadTimer);
  reloadTimer = 0;
  if (loading) {
    reloadSoon();
    return;
  }
  loading = true;
  try {
    const reloadAll = stale;
    stale = false;
    if (reloadAll) {
      model.setCluster(await api.cluster());
      readClock();
    }
    model.setMembers(await api.members());
    learnNames(model.members.values());
    log.refresh();
    problems.draw();
    if (!polling) startPolling();
    firstSequence ??= model.sequence;
    for (const [type, body] of waiting) model.apply(type, body);
    if (following) connection.live();
    if (reloadAll) keys.load();
    keys.chooseSelf();
  } catch (failure) {
    if (!(failure instanceof ApiError)) throw failure;
    stale = true;
    connection.lost(failure);
    reloadSoon();
  } finally {
    waiting = [];
    loading = false;
    draw();
  }
}

/** Reads the node's clock in the background. If this fails, displayed ages are off by the clock offset. */
async function readClock() {
  try {
    model.clockOffset = (await api.node()).time_ms - Date.now();
  } catch {
    // retried on the next connection
  }
}

/** Fills a suggestion list only when its field gets the focus, because long lists are slow and rarely used. */
function suggest(field, list, wanted) {
  byId(field).addEventListener('focus', () => {
    const names = new Set();
    for (const member of model.members.values()) {
      if (names.size < MAX_SUGGESTIONS && wanted(member)) names.add(nameOf(member.id.node_id));
    }
    byId(list).replaceChildren(...[...names].map((name) => el('option', { value: name })));
  });
}

async function followVitals() {
  if (!document.hidden && model.self) {
    const sent = new Date();
    const silence = setTimeout(() => connection.silent(sent), SILENCE_MILLIS);
    try {
      model.setVitals((await api.vitals(() => clearTimeout(silence))).members);
      connection.responded();
    } catch (failure) {
      // An open stream outlasts a logout. A redirect to the login of another site has status 0.
      if (following && [0, 401, 403].includes(failure.status)) stream.fail(failure);
      else if (failure.status) connection.responded();
    }
    clearTimeout(silence);
    draw();
  }
  const large = model.members.size > LARGE_CLUSTER;
  setText(byId('spark-title'), large ? 'Last 4 min' : 'Last 2 min');
  setTimeout(followVitals, large ? LARGE_VITALS_MILLIS : VITALS_MILLIS);
}

/** Reloads the offers if the model has changed since `loaded`. Only the node can tell their states. */
async function followOffers(loaded) {
  const position = `${model.self.generation_id}-${model.sequence}`;
  try {
    if (!document.hidden && position !== loaded) {
      log.offers(model.setOffers((await api.offers()).offers), Date.now() + model.clockOffset);
      problems.draw();
      loaded = position;
      draw();
    }
  } catch (failure) {
    if (!(failure instanceof ApiError)) throw failure; // the event stream reports a lost connection
  } finally {
    setTimeout(() => followOffers(loaded), reloadMillis());
  }
}

/** A link cannot send a bearer token. */
async function showMetrics(click) {
  if (!token.get()) return;
  click.preventDefault();
  showText('Metrics', await api.metrics().catch((failure) => `Cannot read the metrics: ${failure.message}`));
}

byId('metrics-link').addEventListener('click', showMetrics);
suggest('key-member', 'member-names', () => true);
suggest('compare-member', 'live-names', (member) => member.state === 'live' && !model.isSelf(member.id));
syncWithUrl();
followVitals();
if (has('COMPARISON')) agreement.start();
