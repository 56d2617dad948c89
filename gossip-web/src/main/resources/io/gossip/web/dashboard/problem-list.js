// SPDX-License-Identifier: Apache-2.0
/** The top of the page: the member's findings, as `gossip doctor` prints them, and the services that are down. The findings' rules are on the server. */

import { ApiError, api } from './api.js';
import { byId, el, setText } from './dom.js';
import { moment, plural } from './format.js';
import { withNames } from './names.js';

const PERIOD_MILLIS = 2_000;
const TIME = /(?<=known since )(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)/;
const COMMAND = /'(gossip [^']*)'/;

export class ProblemList {
  #model;
  #shown = '';
  #diagnosis = null;
  #previous = null;

  /** @param {import('./cluster-model.js').ClusterModel} model */
  constructor(model) {
    this.#model = model;
    this.#follow();
  }

  async #follow() {
    try {
      const latest = document.hidden ? null : await api.findings();
      if (latest) this.#diagnosis = { down: latest.down, findings: lasting(latest, this.#previous) };
      this.#previous = latest;
    } catch (failure) {
      this.#diagnosis = this.#previous = null; // an old verdict would mislead
      if (!(failure instanceof ApiError)) throw failure; // the event stream reports a lost connection
    } finally {
      setTimeout(() => this.#follow(), PERIOD_MILLIS);
      this.draw();
    }
  }

  draw() {
    byId('health').hidden = this.#diagnosis === null;
    if (this.#diagnosis === null) return;
    const [state, verdict] = withOutages(verdictOf(this.#diagnosis), this.#model.services.filter((service) => service.state === 'down'));
    byId('health').dataset.state = state;
    setText(byId('verdict'), verdict);
    const image = withNames(JSON.stringify(this.#diagnosis));
    if (image === this.#shown) return; // redrawing would clear the user's selection
    this.#shown = image;
    byId('problems').replaceChildren(...this.#diagnosis.findings.map(item));
  }
}

/** An all-clear lasts for one more poll, so that an election or a singleton's handover does not make the page jump. */
function lasting(latest, previous) {
  return latest.down || previous === null || previous.findings.some(isFault) ? latest.findings : latest.findings.filter((one) => !isFault(one));
}

function isFault({ level }) {
  return level !== 'note';
}

function item({ level, text, advice, consequences }) {
  return el('li', { 'data-level': level }, line(level, text), line('advice', advice), ...consequences.map((effect) => line('effect', effect)));
}

/** Commands keep their node ids, which the rest of the text shows by name. */
function line(label, text) {
  const parts = label === 'advice' ? text.split(COMMAND) : [text];
  return el('p', {}, el('b', {}, `${label}: `), ...parts.flatMap((part, i) => (i % 2 ? el('code', {}, part) : withLocalTimes(withNames(part)))));
}

function withLocalTimes(text) {
  return text.split(TIME).map((part, i) => (i % 2 ? el('time', { datetime: part, title: part }, moment(new Date(part))) : part));
}

function verdictOf({ down, findings }) {
  const amounts = ['problem', 'warning'].flatMap((level) => {
    const amount = findings.filter((one) => one.level === level).length;
    return amount ? [plural(amount, level)] : [];
  });
  if (down) return ['down', `This member is down, with ${amounts.join(' and ')}`];
  return amounts.length ? ['degraded', `This member reports ${amounts.join(' and ')}`] : ['up', 'This member reports no problems'];
}

/** An expired offer may be a finished job, so it is no fault, and the banner does not turn red. */
function withOutages([state, verdict], down) {
  if (!down.length) return [state, verdict];
  const subject = down[0].shards.some((shard) => shard.providers) ? 'A shard of' : 'The service';
  const outage = down.length > 1 ? `${plural(down.length, 'service')} are down` : `${subject} ${down[0].name} is down`;
  return [state === 'down' || down.some((service) => service.hasFault) ? 'down' : 'degraded', state === 'up' ? outage : `${outage}. ${verdict}`];
}
