// The verdict and the steps of a replayed scenario, for `rulemaker replay --html`.
import {h} from './preact.module.js';

/** Renders whether the scenario passed, and each unmet expectation. */
export function Verdict({replay: {passed, file, failures, checks}}) {
  return h('section', {class: passed ? 'verdict ok' : 'verdict bad'},
    h('h2', {}, passed ? `Passed: ${checks} checks` : `Failed: ${failures.length} of ${checks} checks`),
    failures.map(failure => h('p', {},
      h('code', {}, `${file}:${failure.line}`),
      ` Step ${failure.step}: expected '${failure.expected}', actual '${failure.actual}'`)));
}

/** Renders each step with its events, decisions, resulting placement and checks. */
export function Steps({replay}) {
  return h('section', {class: 'steps'}, replay.steps.map(step => {
    const {number, title, timeline = [], placement = [], checks = []} = step;
    const events = timeline.filter(entry => entry.kind === 'event').map(entry => entry.text);
    const failed = checks.some(check => !check.met);
    return h('details', {open: failed},
      h('summary', {class: failed ? 'bad' : ''},
        number === 0 ? 'Start' : `Step ${number}`, ': ', title || events.join('; ')),
      h('ul', {},
        timeline.map(entry),
        h('li', {}, 'Result: ', placement.map(location).join('; ')),
        checks.map(check => h('li', {class: check.met ? 'ok' : 'bad'}, check.met
          ? `As expected: ${check.expected}`
          : `Expected: ${check.expected}. Actual: ${check.actual}.`))));
  }));
}

function entry({kind, text, partition, causes = [], does = [], ...action}) {
  if (kind === 'decision') {
    return does.length > 0 && h('li', {},
      `Decision ${partition ? `in ${partition} ` : ''}after ${causes.join('; ')}`, h('ul', {},
      does.map(effect => h('li', {}, h('b', {}, `${effect.subject}: ${effect.what}`), ' ', effect.because))));
  }
  if (kind === 'action') {
    return !action.ok && h('li', {class: 'bad'},
      `${action.task} ${action.resource ?? ''} on ${action.node} failed: ${action.result}`);
  }
  return text && h('li', {}, text);
}

function location({resource, nodes, promoted, remark}) {
  const places = [...promoted.map(node => `${node} (promoted)`), ...nodes];
  return `${resource} ${places.length > 0 ? 'on ' + places.join(', ') : 'stopped'}${remark ? ` (${remark})` : ''}`;
}
