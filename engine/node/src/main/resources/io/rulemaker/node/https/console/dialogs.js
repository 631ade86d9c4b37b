// Dialogs for a resource, a node, a ticket, a simulated failure, and the preview of a command.
import {Component, h} from './preact.module.js';
import {banner} from './banner.js';
import {canChange, commandButton, propose} from './commands.js';
import {Confirmation} from './confirm.js';
import {forecastProgress, impact, loadForecast} from './failures.js';
import {path} from './links.js';
import {Live} from './live.js';
import {get} from './server.js';
import {why} from './why.js';
import {t, translated} from './messages.js';

/** How each dialog is rendered and which data it loads, by the first segment of the route. */
export const dialogs = {
  resource: {draw: resourceDialog, load: loadExplanation, isPartial: ({brief}) => brief},
  node: {draw: nodeDialog, load: loadNode, isPartial: ({analysis}) => analysis && !analysis.report},
  ticket: {draw: ticketDialog, load: async () => null},
  failure: {draw: failureDialog, load: loadForecast, isPartial: ({report}) => !report},
};

/** Shows the proposed command, or else the dialog for the route, such as #/resource/ID. */
export class Dialog extends Component {
  componentDidMount() {
    new MutationObserver(() => this.keepFocus())
      .observe(this.element, {subtree: true, childList: true, attributeFilter: ['disabled']});
    this.componentDidUpdate();
  }

  /** The focus would fall to the page if the element that has it is removed or disabled. */
  keepFocus() {
    const focused = document.activeElement;
    if (this.element?.open && (!this.element.contains(focused) || focused.disabled)) {
      this.element.querySelector('.close')?.focus({preventScroll: true});
    }
  }

  componentDidUpdate() {
    const {proposal, dialog} = this.props.state;
    if (!proposal && !dialog) {
      this.closedByState ||= this.element.open;
      this.element.close();
    } else if (!this.element.open) {
      this.element.showModal();
    }
  }

  /** Handles the closing by the user. The event comes late, when another command may have been proposed. */
  closed() {
    const {proposal, dialog} = this.props.state;
    if (!this.closedByState && !this.element.open && (proposal || dialog)) {
      this.leave();
    }
    this.closedByState = false;
  }

  /** Returns to the page behind the dialog. */
  leave(change) {
    const {state, update} = this.props;
    update({proposal: null, dialog: null, ...change});
    location.hash = path(...state.route);
  }

  render({state, update}) {
    const {proposal, dialog} = state;
    return h('dialog', {
      ref: element => { this.element = element; }, 'aria-label': proposal ? t('command') : dialog?.[1],
      onClose: () => this.closed(),
      onClick: event => { if (event.target === this.element) { this.element.close(); } },
    }, (proposal || dialog) && h('div', {},
      h('button', {class: 'close', 'aria-label': t('close'), onClick: () => this.element.close()}, '×'),
      proposal
        ? h(Confirmation, {
          key: proposal, proposal, connected: state.connected,
          onApplied: done => this.leave({done}), onCancel: () => update({proposal: null}),
        })
        : h(Live, {
          key: dialog.join('/'), revision: state.status, load: before => dialogs[dialog[0]].load(dialog[1], state, before),
          isPartial: dialogs[dialog[0]].isPartial,
          // While the member does not respond, all that the dialog would show is unknown.
          draw: (data, error) => !state.connected ? h('h1', {}, dialog[1], h('small', {}, t('unknown'))) : [
            dialogs[dialog[0]].draw(dialog[1], state, data, error),
            error && h('p', {class: 'problem bad'}, error),
          ],
        }),
      banner(state)));
  }
}

/** Renders the actions that apply. Each is [condition, label, ...command]. */
const actions = (state, ...all) => h('nav', {'aria-label': t('actions')},
  all.map(([applies, label, ...command]) => applies && commandButton(state, t(label), ...command)));

/** From this product of nodes and resources, finding the targets of a move takes noticeable time. */
const LARGE_CLUSTER = 2000;

/** In a large cluster, the explanation comes first, and the buttons for a move follow. */
async function loadExplanation(id, {status: {nodes, resources}}, before) {
  const brief = !before && nodes.length * resources.flatMap(primitives).length >= LARGE_CLUSTER;
  return {...await get(`/resources/${encodeURIComponent(id)}/explanation?brief=${brief}`), brief};
}

function resourceDialog(id, state, data, error) {
  // The explanation of a cloned primitive is that of its clone.
  const lineage = findResource(state.status.resources, data?.resource ?? id);
  return [
    h('h1', {}, id, h('small', {}, data?.agent || translated(lineage?.at(-1).kind))),
    !data && !error && h('p', {class: 'facts'}, t('simulating')),
    data && [
      h('p', {}, h('b', {}, data.now, ': '), data.decision),
      data.relations.length > 0 && relations(data.relations),
      h('ul', {}, data.conditions.filter(each => !data.decision.includes(each)).map(each => h('li', {}, each))),
      lineage && resourceActions(id, lineage, data, state),
      why(data, state),
      lineage && canChange(state) && valueForm('resource', id, ['meta', 'param', 'param --utilization']),
    ],
  ];
}

function resourceActions(id, lineage, {resource: placed, options}, state) {
  const [top, resource] = [lineage[0], lineage.at(-1)];
  const parts = primitives(resource);
  // A setting of a group or clone must be reverted there.
  const [disabled, unmanaged] = [lineage.find(each => each.disabled), lineage.find(each => !each.managed)];
  const controlled = resource.managed && !resource.maintenance && !resource.removed;
  const running = controlled && parts.some(part => part.nodes.length > 0);
  const failed = parts.some(part => part.failed || part.blocked
    || state.status.failures.some(failure => failure.op_key.replace(/:\d+/, '').startsWith(`${baseId(part)}_`)));
  return actions(state,
    [controlled && disabled, 'start', 'resource', 'start', disabled?.id],
    [controlled && !disabled, 'stop', 'resource', 'stop', id],
    [running && !disabled, 'restart', 'resource', 'restart', id],
    [running && options.demoted, 'promote', 'resource', 'meta', top.id, 'target-role=Promoted'],
    [running && parts.some(part => part.role === 'Promoted'), 'demote', 'resource', 'meta', top.id, 'target-role=Unpromoted'],
    [failed, 'cleanup', 'resource', 'cleanup', id],
    [true, 'refresh', 'resource', 'refresh', id],
    [options.clearable, 'clear', 'resource', 'clear', placed],
    [controlled, 'unmanage', 'resource', 'unmanage', id],
    [!resource.managed && !resource.maintenance && !resource.blocked, 'manage', 'resource', 'manage', unmanaged?.id]);
}

/** Lists the colocation and ordering constraints of a resource. */
function relations(all) {
  return h('dl', {}, [...new Set(all.map(each => each.kind))].map(kind => [
    h('dt', {}, t(`is ${kind}`)),
    h('dd', {}, all.filter(each => each.kind === kind).map(({resource, constraint}) =>
      h('a', {class: 'chip plain', href: path('resource', resource), title: constraint}, resource))),
  ]));
}

async function loadNode(name, {status, user}) {
  const [analysis, values] = await Promise.all([
    status.survival && loadForecast().catch(error => ({report: {forecasts: []}, error: error.message})),
    user.role === 'operator' && get(`/nodes/${encodeURIComponent(name)}/attributes`),
  ]);
  return {analysis, values};
}

/** Lists the permanent and transient attributes and the utilization of a node. */
const attributes = values => Object.entries(values).map(([kind, pairs]) => Object.keys(pairs).length > 0 && [
  h('h2', {}, t(kind)),
  h('dl', {class: kind}, Object.entries(pairs).map(([name, value]) => [h('dt', {}, name), h('dd', {}, value)])),
]);

function nodeDialog(name, state, data) {
  const {status} = state;
  const {analysis, values} = data ?? {};
  const node = status.nodes.find(each => each.name === name);
  const forecast = analysis?.report?.forecasts.find(each => each.failure === `node ${name} loses power`);
  return [
    h('h1', {}, name, h('small', {}, translated(node?.state.toLowerCase()))),
    node && nodeActions(node, forecast, state),
    !node && h('p', {class: 'problem bad'}, t('notFound', name)),
    node?.online && (forecast || analysis?.error || analysis?.report === null) && [
      h('h2', {}, t('ifLost')),
      forecast ? impact(forecast, state) : analysis.error ? h('p', {}, analysis.error) : forecastProgress(analysis),
    ],
    values && attributes(values),
    node && canChange(state) && valueForm('node', name, ['attribute', 'attribute --utilization']),
  ];
}

function nodeActions({name, online, unclean, unknown, standby, maintenance}, forecast, state) {
  const {status} = state;
  const hasDevice = status.resources.flatMap(primitives).some(each => each.class === 'stonith');
  const fenceable = status.leader && (status.fencingEnabled || hasDevice) && !forecast?.unfenceable.includes(name);
  const inDoubt = unclean || unknown || !status.quorate || status.warnings.some(each => each.node === name);
  return actions(state,
    ...[standby ? 'online' : 'standby', maintenance ? 'ready' : 'maintenance'].map(verb => [true, verb, 'node', verb, name]),
    [fenceable, 'fence', 'fence', 'node', name],
    [!status.members.includes(name) && !online && inDoubt, 'confirm', 'fence', 'confirm', name, '--force'],
    // A member is removed with `cluster remove`.
    [!online && !(name in status.hosts), 'delete', 'configure', 'delete', name]);
}

function ticketDialog(id, state) {
  const ticket = state.status.tickets.find(each => each.id === id);
  return [
    h('h1', {}, id, h('small', {}, t(ticket?.granted ? 'granted' : 'revoked'))),
    actions(state, ...[ticket?.granted ? 'revoke' : 'grant', ticket?.standby ? 'activate' : 'standby']
      .map(verb => [true, verb, 'ticket', verb, id])),
  ];
}

/** A form for setting a value, such as migration-threshold=3. */
function valueForm(what, id, kinds) {
  return h('form', {
    onSubmit: event => {
      event.preventDefault();
      const {kind, value} = event.target.elements;
      propose([what, ...kind.value.split(' '), id, value.value.trim()]);
    },
  },
    h('select', {name: 'kind', 'aria-label': t('set')}, kinds.map(kind => h('option', {}, kind))),
    h('input', {name: 'value', required: true, pattern: '\\s*[^=\\s]+=.*', autocomplete: 'off', placeholder: 'name=value', 'aria-label': 'name=value'}),
    h('button', {class: 'button'}, t('set')));
}

function failureDialog(name, state, analysis, error) {
  const forecast = analysis?.report?.forecasts.find(each => each.failure === name);
  return [
    h('h1', {}, name),
    forecast ? impact(forecast, state)
      : analysis?.report ? h('p', {}, t('noForecast')) : !error && forecastProgress(analysis ?? {}),
  ];
}

const baseId = resource => resource.id.replace(/:\d+$/, '');

const primitives = resource => resource.children?.flatMap(primitives) ?? [resource];

/** Returns a resource after its ancestors, or null if it does not exist. */
export function findResource(resources, id) {
  for (const resource of resources) {
    const rest = baseId(resource) === id ? [] : findResource(resource.children ?? [], id);
    if (rest) {
      return [resource, ...rest];
    }
  }
  return null;
}
