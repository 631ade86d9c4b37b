// The cluster overview: problems first, then the nodes and their resources.
import {h} from './preact.module.js';
import {commandButton} from './commands.js';
import {resilienceText} from './failures.js';
import {agentOutput} from './incidents.js';
import {path} from './links.js';
import {dateTime, has, t, translated} from './messages.js';

/** A cause with more factors is shown as one abridged sentence. */
const MAX_FACTORS = 6;

export function cluster({state}) {
  const {status, user, connected} = state;
  const matches = name => name.toLowerCase().includes(state.filter.toLowerCase());
  const inactive = status.resources.map(resource => filterResource(resource, isInactive)).filter(Boolean);
  return [
    connected && h('section', {'aria-label': t('problems'), class: 'problems'},
      status.problems.filter(each => !isImplied(each, status)).map(each => [
        each.kind === 'outage' ? outage(each) : problem(each, state),
        each.kind === 'failed' && user.role === 'operator' && agentOutput(status.failures),
      ]),
      status.waiting?.length > 0 && waitingActions(status.waiting),
      status.survival?.verdict.answer === 'no' && status.problems[0].kind !== 'outage' && h('a', {class: 'problem next', href: '#/failures'},
        h('p', {}, h('b', {}, t('atRisk'), ' '), resilienceText(status.survival)), '→')),
    h('section', {class: 'nodes', 'aria-label': t('nodes')},
      status.nodes.map(node => nodeCard(status, node, matches, connected)),
      inactive.length > 0 && h('article', {class: 'node rest', key: ' '},
        h('h2', {}, t('notRunning')),
        inactive.map(resource => resourceBox(resource, null, matches)))),
    status.tickets.length > 0 && h('section', {class: 'tickets', 'aria-label': t('tickets')},
      status.tickets.map(ticket => h('a', {
        class: `chip ${ticket.granted && !ticket.standby ? 'ok' : 'off'}`, key: ticket.id,
        href: path('ticket', ticket.id),
      }, ticket.id, h('small', {}, t(ticket.granted ? 'granted' : 'revoked'))))),
    h('p', {class: 'facts'},
      [
        connected && status.survival && status.survival.verdict.answer !== 'no' && resilienceText(status.survival),
        t('facts', status.leader ?? '–', status.version),
        status.lastChange && t('changed', dateTime(status.lastChange)),
        status.lastChangeBy,
      ].filter(Boolean).join(' · ')),
  ];
}

const severityClasses = {ERROR: 'bad', WARNING: 'warn', INFO: 'info', OK: 'ok'};

/** A node that is reported as offline or unclean need not also be reported as not connected. */
const isImplied = ({kind, subjects}, {problems}) => kind === 'unconnected' && subjects.every(node =>
  problems.some(other => ['offline', 'unclean', 'unknown'].includes(other.kind) && other.subjects.includes(node)));

/** Shows a service that is down, and each factor of the cause. The message is "HEADLINE: REASON". */
function outage({message, subjects: [service], cause}) {
  const [headline, reason] = message.split(/: (.*)/s);
  const factors = [...new Set((cause?.origin ?? []).map(factor => factor.text))];
  return h('div', {class: 'problem bad outage', key: service},
    h('div', {}, h('b', {}, headline), factors.length > 0 && factors.length <= MAX_FACTORS
      ? h('ul', {}, factors.map(text => h('li', {}, text))) : h('p', {}, reason)),
    h('a', {class: 'more', href: path('resource', service.split(' ')[0])}, t('details'), ' →'));
}

function waitingActions(waiting) {
  return h('div', {class: 'problem info'}, h('div', {}, h('b', {}, t('waitingActions')),
    h('ul', {}, waiting.slice(0, 10).map(each => h('li', {}, each.message)), waiting.length > 10 && h('li', {}, '…'))));
}

/** Names the services that are down, on the other pages. */
export function outageNotice({problems}) {
  const headlines = problems.filter(each => each.kind === 'outage').map(each => each.message.split(': ')[0]);
  return headlines.length > 0 && h('a', {class: 'problem bad notice', href: '#/'},
    h('p', {}, h('b', {}, abridged(headlines))), t('details'), ' →');
}

const abridged = names => names.slice(0, 10).join(', ') + (names.length > 10 ? ' …' : '');

function problem({severity, kind, message, subjects, remedy}, state) {
  const command = remedy.slice(0, 2).join(' ');
  return h('div', {class: `problem ${severityClasses[severity]}`, key: kind + message + subjects[0]},
    h('p', {},
      h('b', {}, has(`is ${kind}`) ? t(`is ${kind}`) : message),
      subjects.length > 0 && !(subjects.length === 1 && message.includes(subjects[0]) && !has(`is ${kind}`)) &&
        ' ' + abridged(subjects)),
    commandButton(state, t(has(command) ? command : remedy[1] ?? ''), ...remedy));
}

/** Returns a resource with only the matching primitives, or null if none match. */
function filterResource(resource, wanted) {
  if (!resource.children) {
    return wanted(resource) ? resource : null;
  }
  const children = resource.children.map(child => filterResource(child, wanted)).filter(Boolean);
  return children.length > 0 ? {...resource, children} : null;
}

/** Inactive clone instances are normal, because there may be more instances than nodes. */
const isInactive = resource =>
  resource.nodes.length === 0 && !resource.id.includes(':') && !resource.removed;

function nodeCard(status, node, matches, connected) {
  const here = status.resources
    .map(resource => filterResource(resource, each => each.nodes.includes(node.name))).filter(Boolean);
  const unknown = !connected || status.stale || (node.unknown && node.state !== 'pending');
  const online = node.online && !unknown;
  return h('article', {class: online ? 'node' : 'node away', key: node.name},
    h('h2', {},
      h('a', {href: path('node', node.name)}, node.name),
      !unknown && node.name === status.leader && h('small', {}, t('leader')),
      unknown ? h('small', {class: 'warn'}, t('unknown'))
        : node.state !== 'online' && h('small', {class: online ? 'warn' : 'bad'}, translated(node.state.toLowerCase()))),
    here.map(resource => resourceBox(resource, node.name, matches)));
}

/** Renders a primitive, or a group or clone with its members. */
function resourceBox(resource, node, matches) {
  if (resource.children) {
    const parts = resource.children.flatMap(child => child.children ?? [child]);
    return resource.kind === 'group' || parts.length > 1
      ? h('div', {class: 'group', key: resource.id},
        h('a', {href: path('resource', resource.id)}, resource.id),
        parts.map(part => chip(part, node, matches)))
      : parts.map(part => chip(part, node, matches));
  }
  return chip(resource, node, matches);
}

function chip(resource, node, matches) {
  const id = resource.id.replace(/:\d+$/, '');
  const condition = resource.role === 'Unknown' ? 'unknown'
    : resource.failed || resource.blocked ? 'bad'
      : resource.pending ? 'busy'
        : resource.disabled ? 'off' : node ? 'ok' : 'warn';
  const notes = [
    resource.role === 'Unknown' && t('unknown'),
    resource.role === 'Promoted' && t('promoted'),
    resource.failed && t('failed'),
    resource.blocked && t('isBlocked'),
    resource.pending && translated(resource.pending),
    resource.disabled && t('disabled'),
    resource.maintenance ? t('inMaintenance') : !resource.managed && t('unmanaged'),
  ].filter(Boolean);
  return h('a', {
    class: `chip ${condition}` + (matches(resource.id) ? '' : ' other'),
    href: path('resource', id),
    key: resource.id,
    'data-moves': resource.nodes.length > 1 ? `${resource.id} ${node}` : resource.id,
  }, id, notes.map(note => h('small', {}, note)));
}
