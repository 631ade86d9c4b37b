// Explains the placement of a resource with one bar of score contributions per node.
import {h} from './preact.module.js';
import {commandButton} from './commands.js';
import {t} from './messages.js';

const INFINITY = 1000000;

/** Renders the explanation of a resource, of its promoted role and of its members. */
export function why(explanation, state) {
  const {resource, promoted, obstacles, options, followed} = explanation;
  const parts = leaves(explanation);
  const move = (label, targets, ...flags) => node => targets.includes(node) &&
    commandButton(state, t(label, node), 'resource', 'move', ...flags, resource, node);
  return [
    suggestion(explanation),
    promoted && scores(promoted, true, {}, move('switchOver', options.switchoverTargets, '--promoted')),
    // The sentence above compares the scores of the resource that this one follows.
    ...followed.flatMap(other => other.promoted ? [other.promoted] : leaves(other))
      .map(other => scores(other, true, {}, () => null)),
    ...parts.map((part, index) =>
      scores(part, parts.length > 1 || promoted || followed.length > 0, obstacles, move('moveTo', index === 0 ? options.moveTargets : []))),
  ];
}

function scores({resource, nodes}, titled, obstacles, moveButton) {
  const largest = Math.max(1, ...nodes.flatMap(node =>
    node.contributions.map(each => Math.abs(each.score)).filter(score => score < INFINITY)));
  return h('section', {class: 'why', 'aria-label': resource},
    titled && h('h2', {}, resource),
    nodes.map(node => bar(node, largest, obstacles[node.node] ?? [], moveButton(node.node))));
}

const suggestion = ({suggestion: commands = []}) => commands.length > 0 &&
  h('p', {}, t('recommendation'), commands.map(command => [' ', h('code', {}, `rulemaker ${command}`)]));

function leaves(explanation) {
  return explanation.nodes.length > 0 || explanation.parts.length === 0
    ? [explanation] : explanation.parts.flatMap(leaves);
}

function bar(node, largest, needed, moveButton) {
  return h('div', {class: node.chosen ? 'score chosen' : 'score', key: node.node},
    h('b', {}, node.node),
    h('span', {class: 'bar'}, node.contributions.map(part => h('i', {
      class: part.score < 0 ? 'minus' : 'plus',
      title: `${score(part)} ${part.source}: ${part.text}`,
      style: {flexGrow: Math.abs(part.score) >= INFINITY ? 3 : Math.abs(part.score) / largest},
    }))),
    h('span', {class: 'sum'}, number(node.score)),
    h('ul', {},
      needed.length === 0 && node.obstacle && h('li', {class: 'bad'}, node.obstacle),
      node.contributions.map(part =>
        h('li', {}, h('b', {}, score(part)), ' ', part.source,
          h('small', {}, ' ' + [part.text, ...part.customRule ? part.facts : []].join('; ')))),
      node.promotion.map(part =>
        h('li', {}, t('forPromotion', score(part)), ' ', part.source, h('small', {}, ' ' + part.text)))),
    needed.length > 0 && h('p', {}, h('small', {}, t('needed', node.node)), ' ', needed.join('; ')),
    moveButton);
}

const score = part => part.set ? '=' + number(part.score) : part.score > 0 ? '+' + number(part.score) : number(part.score);

const number = value =>
  Math.abs(value) >= INFINITY ? (value < 0 ? '−∞' : '∞') : String(value).replace('-', '−');
