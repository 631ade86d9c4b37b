// What the cluster went through: what ran where, what was done, and why; as it was at any moment.
import {Component, h} from './preact.module.js';
import {t} from './words.js';

/** Around a moment that somebody chose, in ms. */
const CLOSE = 15000;

/**
 * A timeline: {fromMs, toMs, happenings, acts, stays}, as the node tells it.
 * @param timeline.fromMs a small number for a simulated one: times are shown from its beginning
 */
export class Timeline extends Component {
  constructor({timeline}) {
    super();
    const {fromMs, toMs, happenings, acts} = timeline;
    const last = Math.max(fromMs, ...happenings.map(each => each.atMs), ...acts.map(act => act.toMs));
    const long = toMs - fromMs > 600000;
    this.state = {
      at: last, from: long ? last - 60000 : fromMs, to: long ? last + 10000 : Math.max(toMs, fromMs + 1),
    };
  }

  /** Shows a time around a moment, so much of what is shown now. */
  zoom(factor, at = this.state.at) {
    const {fromMs, toMs} = this.props.timeline;
    const half = (this.state.to - this.state.from) * factor / 2;
    this.setState({at, from: Math.max(fromMs, at - half), to: Math.min(Math.max(toMs, fromMs + 1), at + half)});
  }

  render({timeline}, {at, from, to}) {
    const {happenings, acts, stays} = timeline;
    const place = (fromMs, toMs) => ({
      left: `${100 * (Math.max(fromMs, from) - from) / (to - from)}%`,
      width: `${Math.max(.3, 100 * (Math.min(toMs, to) - Math.max(fromMs, from)) / (to - from))}%`,
    });
    const seen = (fromMs, toMs) => toMs >= from && fromMs <= to;
    const nodes = [...new Set([...stays, ...acts].map(each => each.node))].sort();
    const services = [...new Set(stays.map(stay => stay.service))].sort();
    const time = clock(timeline.fromMs);
    return h('div', {class: 'timeline'},
      h('div', {class: 'moment'},
        h('output', {}, time(at)),
        h('input', {
          type: 'range', min: from, max: to, step: Math.ceil((to - from) / 500), value: at, 'aria-label': t('moment'),
          onInput: event => this.setState({at: Number(event.target.value)}),
        }),
        h('button', {class: 'button', 'aria-label': t('closer'), onClick: () => this.zoom(.25)}, '+'),
        h('button', {class: 'button', 'aria-label': t('wider'), onClick: () => this.zoom(4)}, '−')),
      h('section', {class: 'nodes', 'aria-label': t('nodes')}, nodes.map(node =>
        h('article', {class: isAway(happenings, node, at) ? 'node away' : 'node', key: node},
          h('h2', {}, node, isAway(happenings, node, at) && h('small', {class: 'bad'}, t('absent'))),
          stays.filter(stay => stay.node === node && stay.fromMs <= at && stay.toMs > at)
            .map(stay => h('span', {class: 'chip', key: stay.service, 'data-moves': stay.service}, stay.service)),
          acts.filter(act => act.node === node && act.fromMs <= at && act.toMs > at)
            .map(act => h('span', {class: 'chip busy'}, `${act.task} ${act.resource}`))))),
      h('div', {class: 'lanes'},
        h('i', {class: 'now', style: {left: `calc(var(--label) + (100% - var(--label)) * ${(at - from) / (to - from)})`}}),
        nodes.map(node => lane(node, acts.filter(act => act.node === node && seen(act.fromMs, act.toMs)).map(act =>
          h('i', {
            class: act.failure ? 'bad' : act.task, style: place(act.fromMs, act.toMs),
            title: `${act.task} ${act.resource} ${act.failure} (${act.toMs - act.fromMs} ms)`,
          }, `${act.task} ${act.resource}`)))),
        services.map(service => lane(service, [
          ...stays.filter(stay => stay.service === service && seen(stay.fromMs, stay.toMs)).map(stay =>
            h('i', {class: 'stay', style: place(stay.fromMs, stay.toMs), title: stay.node}, stay.node)),
          ...gaps(stays.filter(stay => stay.service === service), timeline.toMs)
            .filter(gap => seen(...gap)).map(gap =>
              h('i', {class: 'gap', style: place(...gap), title: t('away', seconds(gap[1] - gap[0]))},
                `${seconds(gap[1] - gap[0])} s`)),
        ]))),
      h('ol', {class: 'happenings'}, happenings.toReversed().slice(0, 200).map(each =>
        h('li', {class: `${each.kind.toLowerCase()}${each.atMs > at ? ' later' : ''}`},
          h('button', {onClick: () => this.setState({at: each.atMs, from: each.atMs - CLOSE, to: each.atMs + CLOSE})},
            time(each.atMs)),
          h('div', {}, each.text, each.details.map(line => h('small', {}, line.replace(/^\* /, ''))))))));
  }
}

/** Whether a node was lost, fenced or stopped before a moment, and did not join since. */
function isAway(happenings, node, at) {
  const last = happenings.findLast(each => each.subject === node && each.atMs <= at
    && / (joined|was lost|left|succeeded)$/.test(each.text));
  return Boolean(last) && !last.text.endsWith(' joined');
}

const lane = (name, bars) =>
  h('div', {class: 'lane', key: name}, h('b', {title: name}, name), h('span', {}, bars));

const seconds = ms => (ms / 1000).toFixed(1);

/** The times in which a service ran nowhere. */
function gaps(stays, end) {
  const found = [];
  let until = null;
  for (const stay of stays.toSorted((a, b) => a.fromMs - b.fromMs)) {
    if (until !== null && stay.fromMs > until) {
      found.push([until, stay.fromMs]);
    }
    until = Math.max(until, stay.toMs);
  }
  return until < end ? [...found, [until, end]] : found;
}

/** How times are shown: those of a simulation begin with 0. */
function clock(fromMs) {
  const simulated = fromMs < 1e11;
  return ms => simulated
    ? `${seconds(ms - fromMs)} s`
    : new Date(ms).toLocaleTimeString(undefined, {hour12: false}) + '.' + String(Math.floor(ms % 1000 / 100));
}
