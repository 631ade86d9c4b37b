// The timeline: where services ran, and the actions and events, at any selected time.
import {Component, h} from './preact.module.js';
import {t} from './messages.js';

/** The period shown before and after a selected event. */
const CONTEXT_MS = 15000;

/** The number of actions shown around the selected time. */
const MAX_ACTIONS = 30;

const MAX_EVENTS = 200;

/** Matches the actions that two consecutive decisions can both execute. */
const REPEATABLE = /\b(Restart|Reload) /;

/**
 * Renders the `timeline` of /api/v1/timeline.
 * @param timeline.fromMs the start time; near 0 for a simulation, whose times are shown as offsets
 * @param replay the steps of a replayed scenario, if any
 * @param eventsFirst whether the events come before the chart, in chronological order
 */
export class Timeline extends Component {
  /** Follows the latest event, unless the user has selected another time. */
  static getDerivedStateFromProps({timeline: {fromMs, toMs, events, actions}}, {at, last: before}) {
    const last = Math.max(fromMs, ...events.map(each => each.atMs), ...actions.map(action => action.toMs));
    const long = toMs - fromMs > 600000;
    return at !== before || last === before ? null : {
      at: last, last, from: long ? last - 60000 : fromMs, to: long ? last + 10000 : Math.max(toMs, fromMs + 1),
    };
  }

  /** Centers the view on a time and scales its duration by a factor. */
  zoom(factor, at = this.state.at) {
    const {fromMs, toMs} = this.props.timeline;
    const half = (this.state.to - this.state.from) * factor / 2;
    this.setState({at, from: Math.max(fromMs, at - half), to: Math.min(Math.max(toMs, fromMs + 1), at + half)});
  }

  render({timeline, replay, eventsFirst}, {at, from, to}) {
    const {events, actions, runPeriods} = timeline;
    const place = (fromMs, toMs) => ({
      left: `${100 * (Math.max(fromMs, from) - from) / (to - from)}%`,
      width: `${Math.max(.3, 100 * (Math.min(toMs, to) - Math.max(fromMs, from)) / (to - from))}%`,
    });
    const percent = ms => 100 * Math.min(1, Math.max(0, (ms - from) / (to - from)));
    /** Places a label on the side of a bar that has more room. */
    const beside = ({fromMs, toMs}) => percent(fromMs) > 100 - percent(toMs)
      ? {right: `${Math.min(65, 100 - percent(fromMs))}%`} : {left: `${Math.min(65, percent(toMs))}%`};
    const visible = (fromMs, toMs) => toMs >= from && fromMs <= to;
    const isolations = (replay?.steps ?? []).flatMap(step => step.timeline ?? []).filter(each => each.kind === 'isolation');
    const isolated = isolations.findLast(each => each.timeMs <= at)?.nodes ?? [];
    const nodes = [...new Set([
      ...[...runPeriods, ...actions].map(each => each.node).filter(Boolean), ...isolations.flatMap(each => each.nodes),
    ])].sort();
    const services = [...new Set(runPeriods.map(period => period.service))].sort();
    const time = clock(timeline.fromMs, replay?.startMs);
    const list = listed => h('ol', {class: 'events'}, listed.slice(0, MAX_EVENTS).map(each =>
      h('li', {class: `${isFailure(each) ? 'failure' : 'news'}${each.atMs > at ? ' later' : ''}`},
        h('button', {onClick: () => this.setState({at: each.atMs, from: each.atMs - CONTEXT_MS, to: each.atMs + CONTEXT_MS})},
          time(each.atMs)),
        h('div', {}, each.text,
          each.kind !== 'DECISION' && each.details.length > 0 && h('pre', {}, each.details.join('\n')),
          each.lines.map(([action, cause]) => h('small', {}, h('b', {}, action), cause && ` ${cause}`))))));
    return h('div', {class: 'timeline'},
      eventsFirst && list(distinct(events.slice(-MAX_EVENTS))),
      h('div', {class: 'moment'},
        h('output', {}, time(at)),
        h('input', {
          type: 'range', min: from, max: to, step: Math.ceil((to - from) / 500), value: at, 'aria-label': t('moment'),
          onInput: event => this.setState({at: Number(event.target.value)}),
        }),
        h('button', {class: 'button', 'aria-label': t('zoomIn'), onClick: () => this.zoom(.25)}, '+'),
        h('button', {class: 'button', 'aria-label': t('zoomOut'), onClick: () => this.zoom(4)}, '−')),
      h('section', {class: 'nodes', 'aria-label': t('nodes')}, nodes.map(node =>
        h('article', {class: isDown(events, node, at) ? 'node away' : 'node', key: node},
          h('h2', {}, node, isDown(events, node, at) && h('small', {class: 'bad'}, t('absent')),
            isolated.includes(node) && h('small', {class: 'warn'}, t('isolated'))),
          runPeriods.filter(period => period.node === node && period.fromMs <= at && period.toMs > at)
            .filter((period, i, here) => !here.some(other => other.service === `${period.service} (promoted)`))
            .map(period => h('span', {class: 'chip', key: period.service, 'data-moves': period.service}, period.service)),
          actions.filter(action => action.node === node && action.fromMs <= at && action.toMs > at)
            .map(action => h('span', {class: 'chip busy'}, `${action.task} ${action.resource}`))))),
      h('div', {class: 'lanes'},
        h('i', {class: 'now', style: {left: `calc(var(--label) + (100% - var(--label)) * ${(at - from) / (to - from)})`}}),
        h('div', {class: 'axis'}, [0, 1, 2].map(i => h('small', {}, time(from + (to - from) * i / 2)))),
        // One lane per action, because a bar is usually too short for its label.
        actions.filter(action => visible(action.fromMs, action.toMs))
          .toSorted((a, b) => Math.abs(a.fromMs - at) - Math.abs(b.fromMs - at)).slice(0, MAX_ACTIONS)
          .sort((a, b) => a.fromMs - b.fromMs).map(action => {
            const label = `${action.task} ${action.resource} · ${seconds(action.toMs - action.fromMs)} s`;
            return lane(action.node, [
              h('i', {class: action.failure ? 'bad' : action.task, style: place(action.fromMs, action.toMs), title: action.failure}),
              h('em', {style: beside(action)}, label),
            ]);
          }),
        services.map(service => lane(service, [
          ...stays(runPeriods.filter(period => period.service === service && visible(period.fromMs, period.toMs))).map(stay =>
            h('i', {class: 'stay', style: place(stay.fromMs, stay.toMs), title: stay.nodes}, stay.nodes)),
          ...gaps(runPeriods.filter(period => period.service === service), timeline.toMs)
            .filter(gap => visible(gap.fromMs, gap.toMs)).map(gap =>
              h('i', {class: gap.down ? 'gap' : 'unknown', style: place(gap.fromMs, gap.toMs), title: gapLabel(gap)},
                gapLabel(gap))),
        ]))),
      !eventsFirst && list(distinct(events).toReversed()));
  }
}

/**
 * Returns the events without repetitions, each with the lines that it adds. A decision names the
 * events that triggered it, and contains the unfinished actions of the previous decision.
 */
function distinct(events) {
  let [triggers, planned, electedMs] = [[], [], null];
  return events.flatMap(event => {
    const {atMs, kind, code, subject, text} = event;
    if (kind === 'DECISION') {
      const all = linesOf(event);
      const lines = all.filter(([action]) => !planned.includes(action) || REPEATABLE.test(action));
      const rest = text.split('; ').filter(trigger => !triggers.includes(trigger)).join('; ');
      [triggers, planned] = [[], all.map(([action]) => action)];
      return lines.length > 0 || rest ? [{...event, text: rest || t('decision'), lines}] : [];
    }
    triggers.push(text);
    planned = isFailure(event) ? [] : planned;
    electedMs = code === 'LEADER_ELECTED' ? atMs : electedMs;
    const followsNewLeader = code === 'NODE_JOINED' && atMs === electedMs && !isDown(events, subject, atMs - 1);
    return followsNewLeader ? [] : [{...event, lines: linesOf({...event, details: []})}];
  });
}

/** Returns the actions and outages of an event as [action, cause]. */
function linesOf({details, causes}) {
  const isOutage = cause => cause.what === 'Down';
  const repeatsAction = outage => causes.some(other =>
    !isOutage(other) && other.subject === outage.subject && other.because === outage.because);
  return [
    ...causes.every(isOutage) ? details.map(line => [line.replace(/^\* /, '')]) : [],
    ...causes.filter(cause => !(isOutage(cause) && repeatsAction(cause)))
      .map(({subject, what, because}) => [`${subject}: ${what}`, because]),
  ];
}

/** A successful fencing belongs to an incident, but is not an error. */
const isFailure = ({kind, code}) => kind === 'FAILURE' && code !== 'NODE_FENCED';

/** Whether a node was lost, fenced or stopped before a time, and has not rejoined since. */
function isDown(events, node, at) {
  const last = events.findLast(each => each.subject === node && each.atMs <= at && each.code.startsWith('NODE_'));
  return Boolean(last) && last.code !== 'NODE_JOINED';
}

const lane = (name, bars) =>
  h('div', {class: 'lane'}, h('b', {title: name}, name), h('span', {}, bars));

/** Rounds down, as the cluster's messages do. */
export const seconds = ms => (Math.trunc(ms / 100) / 10).toFixed(1);

/** Divides the run periods of a service into periods that do not overlap, each with all its nodes. */
function stays(runPeriods) {
  const bounds = [...new Set(runPeriods.flatMap(period => [period.fromMs, period.toMs]))].sort((a, b) => a - b);
  return bounds.slice(1).map((toMs, i) => {
    const nodes = runPeriods.filter(period => period.fromMs < toMs && period.toMs >= toMs).map(period => period.node);
    return {fromMs: bounds[i], toMs, nodes: [...new Set(nodes)].sort().join(', ')};
  }).filter(stay => stay.nodes);
}

/** Returns the periods in which a required service was not confirmed running. */
function gaps(runPeriods, end) {
  const found = [];
  let last = null;
  const add = (untilMs, open) => {
    const toMs = Math.min(untilMs, last.neededMs);
    const ongoing = open && last.neededMs > end;
    if (toMs > last.toMs || (ongoing && toMs === last.toMs)) {
      found.push(...gapParts(last, toMs, ongoing));
    }
  };
  for (const period of runPeriods.toSorted((a, b) => a.fromMs - b.fromMs)) {
    if (last) add(period.fromMs, false);
    if (!last || period.toMs >= last.toMs) last = period;
  }
  add(end, true);
  return found;
}

/** Divides the time after a run period, so that unobserved time is not shown as downtime. */
function gapParts(last, toMs, ongoing) {
  const unobserved = last.unobserved ?? [];
  const bounds = unobserved.flatMap(each => [each.fromMs, each.toMs]).filter(ms => ms > last.toMs && ms < toMs);
  return [last.toMs, ...new Set(bounds)].map((fromMs, i, starts) => {
    const endMs = starts[i + 1] ?? toMs;
    const down = last.downMs <= endMs && !unobserved.some(each => each.fromMs <= fromMs && fromMs < each.toMs);
    return {fromMs, toMs: endMs, down, ongoing: ongoing && endMs === toMs};
  });
}

/** An outage that has not ended has no duration, because the timeline merely stops. */
function gapLabel({fromMs, toMs, down, ongoing}) {
  if (!down) return t('unknown');
  return ongoing ? t('stillDown') : `${seconds(toMs - fromMs)} s`;
}

/** Returns a time formatter. The times of a simulation start at 0, or at its start date in UTC. */
function clock(fromMs, startMs) {
  if (startMs) {
    return ms => `${new Date(startMs + ms).toISOString().slice(0, 21).replace('T', ' ')}Z`;
  }
  const simulated = fromMs < 1e11;
  return ms => simulated
    ? `${seconds(ms - fromMs)} s`
    : new Date(ms).toLocaleTimeString(undefined, {hour12: false}) + '.' + String(Math.floor(ms % 1000 / 100));
}
