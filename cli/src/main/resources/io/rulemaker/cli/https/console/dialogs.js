// What opens over a page: a resource with its reasons, a node, a loss, a command before it is done.
import {Component, h} from './preact.module.js';
import {story} from './failures.js';
import {path} from './links.js';
import {get, run} from './server.js';
import {why} from './why.js';
import {t} from './words.js';

/** What is drawn, and what is asked for before, by the first word of the address. */
const kinds = {
  resource: {draw: ofResource, ask: ([id]) => get(`/resources/${encodeURIComponent(id)}/explanation`)},
  node: {draw: ofNode, ask: (names, {status}) => status.survival && get('/resilience')},
  ticket: {draw: ofTicket},
  loss: {draw: ofLoss},
  do: {draw: ofCommand, ask: (command, state) => run(whole(command, state), true, files(command, state))},
};

/** What a command reads; the others are sent alone. */
const files = ([subject, verb], state) => subject === 'policy' && verb === 'load' ? state.files : {};

/** With the values that the address does not tell. */
const whole = ([subject, ...rest], state) =>
  [subject, ...rest, ...(subject === 'recipe' ? state.values : [])];

/** Shows what the address names: #/resource/ID, #/node/NAME, #/do/COMMAND and so on. */
export class Dialog extends Component {
  componentDidMount() {
    this.opened();
  }

  componentDidUpdate(before) {
    if (before.path !== this.props.path) {
      this.opened();
    }
  }

  async opened() {
    const here = this.props.path;
    const [kind, ...names] = here.replace(/^#\/?/, '').split('/').map(decodeURIComponent);
    this.setState({kind, names, answer: null, error: ''});
    if (!(kind in kinds)) {
      this.element.close();
      return;
    }
    if (!this.element.open) {
      this.element.showModal();
    }
    try {
      const answer = await kinds[kind].ask?.(names, this.props.state);
      if (this.props.path === here) {
        this.setState({answer});
      }
    } catch (error) {
      this.setState({error: error.message});
    }
  }

  async carryOut(command) {
    this.setState({busy: true});
    const outcome = await run(whole(command, this.props.state), false, files(command, this.props.state));
    this.setState({busy: false});
    if (outcome.exitCode === 0) {
      this.props.update({done: {text: outcome.output.findLast(line => line), undo: outcome.undo}});
      this.leave();
    } else {
      this.setState({answer: outcome});
    }
  }

  /** Back to the page under it. */
  leave() {
    location.hash = path(...this.props.state.address);
  }

  render({state}, {kind, names, answer, error, busy}) {
    return h('dialog', {
      ref: element => { this.element = element; },
      onClose: () => { if (kind in kinds && this.props.path === location.hash) { this.leave(); } },
      onClick: event => { if (event.target === this.element) { this.element.close(); } },
    }, kind in kinds && h('div', {},
      h('button', {class: 'close', 'aria-label': t('close'), onClick: () => this.element.close()}, '×'),
      kinds[kind].draw(names, state, answer, {
        busy, carryOut: command => this.carryOut(command), leave: () => this.leave(),
      }),
      error && h('p', {class: 'trouble bad'}, error)));
  }
}

const act = (word, ...command) =>
  h('a', {class: 'button', href: path('do', ...command), title: `rulemaker ${command.join(' ')}`}, t(word));

const actions = (user, ...buttons) =>
  user.role === 'operator' && h('nav', {'aria-label': t('actions')}, buttons);

function ofResource([id], {status, user}, answer) {
  const resource = find(status.resources, id);
  const around = status.resources.find(top => find([top], id));
  const promotable = around?.kind === 'promotable clone';
  return [
    h('h1', {}, id, h('small', {}, answer?.agent || resource?.kind)),
    answer && h('p', {}, answer.decision),
    answer?.relations.length > 0 && relations(answer.relations),
    answer?.conditions.length > 0 && h('ul', {}, answer.conditions.map(condition => h('li', {}, condition))),
    resource && actions(user,
      resource.disabled ? act('start', 'resource', 'start', id) : act('stop', 'resource', 'stop', id),
      act('restart', 'resource', 'restart', id),
      promotable && act('promote', 'resource', 'promote', around.id),
      promotable && act('demote', 'resource', 'demote', around.id),
      act('cleanup', 'resource', 'cleanup', id),
      act('refresh', 'resource', 'refresh', id),
      act('clear', 'resource', 'clear', id),
      resource.managed === false
        ? act('manage', 'resource', 'manage', id) : act('unmanage', 'resource', 'unmanage', id)),
    answer ? why(answer, user) : h('p', {class: 'facts'}, t('thinking')),
    resource && user.role === 'operator' && setting('resource', id, ['meta', 'param', 'utilization']),
  ];
}

/** What runs with it or apart from it, and what has to start before or after it. */
function relations(all) {
  return h('dl', {}, [...new Set(all.map(each => each.kind))].map(kind => [
    h('dt', {}, t(`is ${kind}`)),
    h('dd', {}, all.filter(each => each.kind === kind).map(({resource, constraint}) =>
      h('a', {class: 'chip plain', href: path('resource', resource), title: constraint}, resource))),
  ]));
}

function ofNode([name], {status, user}, report) {
  const node = status.nodes.find(each => each.name === name);
  const loss = report?.forecasts.find(each => each.loss === `node ${name} loses power`);
  return [
    h('h1', {}, name, h('small', {}, node?.state.toLowerCase())),
    node && actions(user,
      node.standby ? act('online', 'node', 'online', name) : act('standby', 'node', 'standby', name),
      node.maintenance ? act('ready', 'node', 'ready', name) : act('maintenance', 'node', 'maintenance', name),
      act('fence', 'fence', 'node', name),
      !node.online && act('confirm', 'fence', 'confirm', name, '--force'),
      !node.online && act('delete', 'node', 'delete', name)),
    node?.online && loss && [h('h2', {}, t('ifLost')), story(loss, user)],
    node && user.role === 'operator' && setting('node', name, ['attribute', 'utilization']),
  ];
}

function ofTicket([id], {status, user}) {
  const ticket = status.tickets.find(each => each.id === id);
  return [
    h('h1', {}, id, h('small', {}, t(ticket?.granted ? 'granted' : 'revoked'))),
    actions(user,
      ticket?.granted ? act('revoke', 'ticket', 'revoke', id) : act('grant', 'ticket', 'grant', id),
      ticket?.standby ? act('activate', 'ticket', 'activate', id) : act('standby', 'ticket', 'standby', id)),
  ];
}

/** A value to set, such as migration-threshold=3. */
function setting(what, id, kinds) {
  return h('form', {
    onSubmit: event => {
      event.preventDefault();
      const {kind, value} = event.target.elements;
      location.hash = path('do', what, kind.value, id, value.value.trim());
    },
  },
    h('select', {name: 'kind', 'aria-label': t('set')}, kinds.map(kind => h('option', {}, kind))),
    h('input', {name: 'value', required: true, pattern: '\\s*[^=\\s]+=.*', placeholder: 'name=value', 'aria-label': 'name=value'}),
    h('button', {class: 'button'}, t('set')));
}

function ofLoss([name], state) {
  const forecast = state.report?.forecasts.find(each => each.loss === name);
  return [h('h1', {}, name), forecast && story(forecast, state.user)];
}

function ofCommand(command, state, preview, {busy, carryOut, leave}) {
  const wrong = preview && preview.exitCode !== 0;
  const [said, ...more] = preview?.output ?? [];
  return [
    h('h1', {}, t('doThis')),
    h('p', {}, h('code', {}, `rulemaker ${command.join(' ')}`)),
    !preview && h('p', {class: 'facts'}, t('thinking')),
    preview && !wrong && h('ul', {class: 'steps'},
      preview.fenced.map(node => h('li', {class: 'bad'}, t('isFenced', node))),
      preview.effects.map(effect => h('li', {class: effect.change}, consequence(effect))),
      preview.fenced.length + preview.effects.length === 0 && h('li', {}, t('nothingMoves'))),
    more.length > 0 && h('details', {}, h('summary', {}, said), h('pre', {}, more.join('\n'))),
    preview?.errors.length > 0 && h('ul', {class: wrong ? 'trouble bad' : 'trouble warn'},
      preview.errors.map(line => h('li', {}, line.replace(/^rulemaker: /, '')))),
    h('nav', {},
      h('button', {class: 'button main', disabled: !preview || wrong || busy, onClick: () => carryOut(command)},
        t(busy ? 'working' : 'doIt')),
      h('button', {class: 'button', onClick: leave}, t('cancel'))),
  ];
}

function consequence({service, change, from, to, awaySeconds}) {
  if (change === 'spreads') {
    const [left, joined] = [from.filter(node => !to.includes(node)), to.filter(node => !from.includes(node))];
    return [
      left.length > 0 && t('leaves', service, left.join(', ')),
      joined.length > 0 && t('starts', service, '', joined.join(', ')),
    ].filter(Boolean).join('; ');
  }
  return [
    t(change, service, from.join(', '), to.join(', ')),
    awaySeconds > 0 && h('small', {}, ' ' + t('away', awaySeconds)),
  ];
}

function find(resources, id) {
  for (const resource of resources) {
    const found = resource.id.replace(/:\d+$/, '') === id ? resource : find(resource.children ?? [], id);
    if (found) {
      return found;
    }
  }
  return null;
}
