// Dialogs for a resource, a node, a ticket, a simulated failure, and the preview of a command.
import {Component, h} from './preact.module.js';
import {execute, undoCommand} from './commands.js';
import {impact} from './failures.js';
import {path} from './links.js';
import {get} from './server.js';
import {why} from './why.js';
import {t} from './messages.js';

/** How each dialog is rendered and which data it loads, by the first segment of the route. */
const kinds = {
  resource: {draw: resourceDialog, load: ([id]) => get(`/resources/${encodeURIComponent(id)}/explanation`)},
  node: {draw: nodeDialog, load: (names, {status}) => status.survival && get('/resilience')},
  ticket: {draw: ticketDialog},
  failure: {draw: failureDialog},
  do: {draw: commandDialog, load: (command, state) => run(command, state, true)},
};

const run = (command, {values, policies}, dryRun) =>
  execute(command[0] === 'recipe' ? [...command, ...values] : command, dryRun, policies);

/** Shows the dialog for the route: #/resource/ID, #/node/NAME, #/do/COMMAND and so on. */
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
    const route = this.props.path;
    const [kind, ...names] = route.replace(/^#\/?/, '').split('/').map(decodeURIComponent);
    this.setState({kind, names, data: null, error: ''});
    if (!(kind in kinds)) {
      this.element.close();
      return;
    }
    if (!this.element.open) {
      this.element.showModal();
    }
    try {
      const data = await kinds[kind].load?.(names, this.props.state);
      if (this.props.path === route) {
        this.setState({data});
      }
    } catch (error) {
      this.setState({error: error.message});
    }
  }

  async apply(command) {
    this.setState({busy: true});
    try {
      const result = await run(command, this.props.state, false);
      this.props.update({done: {text: result.messages.at(-1), undo: undoCommand(result)}});
      this.leave();
    } catch (error) {
      this.setState({error: error.message});
    }
    this.setState({busy: false});
  }

  /** Returns to the page behind the dialog. */
  leave() {
    location.hash = path(...this.props.state.route);
  }

  render({state}, {kind, names, data, error, busy}) {
    return h('dialog', {
      ref: element => { this.element = element; },
      onClose: () => { if (kind in kinds && this.props.path === location.hash) { this.leave(); } },
      onClick: event => { if (event.target === this.element) { this.element.close(); } },
    }, kind in kinds && h('div', {},
      h('button', {class: 'close', 'aria-label': t('close'), onClick: () => this.element.close()}, '×'),
      kinds[kind].draw(names, state, data, {
        error, busy, apply: command => this.apply(command), leave: () => this.leave(),
      }),
      error && h('p', {class: 'problem bad'}, error)));
  }
}

const action = (word, ...command) =>
  h('a', {class: 'button', href: path('do', ...command), title: `rulemaker ${command.join(' ')}`}, t(word));

const actions = (user, ...buttons) =>
  user.role === 'operator' && h('nav', {'aria-label': t('actions')}, buttons);

function resourceDialog([id], {status, user}, data) {
  const resource = find(status.resources, id);
  const parent = status.resources.find(top => find([top], id));
  const promotable = parent?.kind === 'promotable clone';
  return [
    h('h1', {}, id, h('small', {}, data?.agent || resource?.kind)),
    data && h('p', {}, data.decision),
    data?.relations.length > 0 && relations(data.relations),
    data?.conditions.length > 0 && h('ul', {}, data.conditions.map(condition => h('li', {}, condition))),
    resource && actions(user,
      resource.disabled ? action('start', 'resource', 'start', id) : action('stop', 'resource', 'stop', id),
      action('restart', 'resource', 'restart', id),
      promotable && action('promote', 'resource', 'meta', parent.id, 'target-role=Promoted'),
      promotable && action('demote', 'resource', 'meta', parent.id, 'target-role=Unpromoted'),
      action('cleanup', 'resource', 'cleanup', id),
      action('refresh', 'resource', 'refresh', id),
      action('clear', 'resource', 'clear', id),
      resource.managed === false
        ? action('manage', 'resource', 'manage', id) : action('unmanage', 'resource', 'unmanage', id)),
    data ? why(data, user) : h('p', {class: 'facts'}, t('simulating')),
    resource && user.role === 'operator' && valueForm('resource', id, ['meta', 'param', 'param --utilization']),
  ];
}

/** Lists the colocation and ordering constraints of a resource. */
function relations(all) {
  return h('dl', {}, [...new Set(all.map(each => each.kind))].map(kind => [
    h('dt', {}, t(`is ${kind}`)),
    h('dd', {}, all.filter(each => each.kind === kind).map(({resource, constraint}) =>
      h('a', {class: 'chip plain', href: path('resource', resource), title: constraint}, resource))),
  ]));
}

function nodeDialog([name], {status, user}, report) {
  const node = status.nodes.find(each => each.name === name);
  const forecast = report?.forecasts.find(each => each.failure === `node ${name} loses power`);
  return [
    h('h1', {}, name, h('small', {}, node?.state.toLowerCase())),
    node && actions(user,
      node.standby ? action('online', 'node', 'online', name) : action('standby', 'node', 'standby', name),
      node.maintenance ? action('ready', 'node', 'ready', name) : action('maintenance', 'node', 'maintenance', name),
      action('fence', 'fence', 'node', name),
      !node.online && action('confirm', 'fence', 'confirm', name, '--force'),
      !node.online && action('delete', 'configure', 'delete', name)),
    node?.online && forecast && [h('h2', {}, t('ifLost')), impact(forecast, user)],
    node && user.role === 'operator' && valueForm('node', name, ['attribute', 'attribute --utilization']),
  ];
}

function ticketDialog([id], {status, user}) {
  const ticket = status.tickets.find(each => each.id === id);
  return [
    h('h1', {}, id, h('small', {}, t(ticket?.granted ? 'granted' : 'revoked'))),
    actions(user,
      ticket?.granted ? action('revoke', 'ticket', 'revoke', id) : action('grant', 'ticket', 'grant', id),
      ticket?.standby ? action('activate', 'ticket', 'activate', id) : action('standby', 'ticket', 'standby', id)),
  ];
}

/** A form for setting a value, such as migration-threshold=3. */
function valueForm(what, id, kinds) {
  return h('form', {
    onSubmit: event => {
      event.preventDefault();
      const {kind, value} = event.target.elements;
      location.hash = path('do', what, ...kind.value.split(' '), id, value.value.trim());
    },
  },
    h('select', {name: 'kind', 'aria-label': t('set')}, kinds.map(kind => h('option', {}, kind))),
    h('input', {name: 'value', required: true, pattern: '\\s*[^=\\s]+=.*', placeholder: 'name=value', 'aria-label': 'name=value'}),
    h('button', {class: 'button'}, t('set')));
}

function failureDialog([name], state) {
  const forecast = state.report?.forecasts.find(each => each.failure === name);
  return [h('h1', {}, name), forecast && impact(forecast, state.user)];
}

function commandDialog(command, state, preview, {error, busy, apply, leave}) {
  const {fenced, effects, actions: transition, reasons} = preview?.prediction ?? {};
  return [
    h('h1', {}, t('confirmChange')),
    h('p', {}, h('code', {}, `rulemaker ${command.join(' ')}`)),
    !preview && !error && h('p', {class: 'facts'}, t('simulating')),
    preview && h('ul', {class: 'steps'},
      fenced.map(node => h('li', {class: 'bad'}, t('isFenced', node))),
      effects.map(effect => h('li', {class: effect.change}, consequence(effect))),
      fenced.length + effects.length === 0 && h('li', {}, t('nothingMoves'))),
    preview && h('details', {},
      h('summary', {}, t('details')),
      h('pre', {}, [...preview.messages, ...transition, ...reasons].join('\n'))),
    preview?.warnings.length > 0 &&
      h('ul', {class: 'problem warn'}, preview.warnings.map(warning => h('li', {}, warning))),
    h('nav', {},
      h('button', {class: 'button main', disabled: !preview || busy, onClick: () => apply(command)},
        t(busy ? 'applying' : 'apply')),
      h('button', {class: 'button', onClick: leave}, t('cancel'))),
  ];
}

function consequence({service, change, from, to, downtimeSeconds}) {
  if (change === 'spreads') {
    const [left, joined] = [from.filter(node => !to.includes(node)), to.filter(node => !from.includes(node))];
    return [
      left.length > 0 && t('leaves', service, left.join(', ')),
      joined.length > 0 && t('starts', service, '', joined.join(', ')),
    ].filter(Boolean).join('; ');
  }
  return [
    t(change, service, from.join(', '), to.join(', ')),
    downtimeSeconds > 0 && h('small', {}, ' ' + t('downtime', downtimeSeconds)),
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
