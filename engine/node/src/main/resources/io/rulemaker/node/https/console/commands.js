// Translates the commands of buttons and suggested remedies to API requests. They use the CLI
// syntax, so that operators see what they could also run in a shell. The server parses typed ones.
import {h} from './preact.module.js';
import {post} from './server.js';
import {t} from './messages.js';

/** Parsers that consume arguments from the front of a list and return the fields of a request. */
const one = field => args => ({[field]: args.shift()});
const all = field => args => ({[field]: args.splice(0)});
const unset = args => ({values: Object.fromEntries(args.splice(0).map(name => [name, null]))});
const files = (args, policies) => ({policies});

/** NAME=VALUE sets a value, and NAME= removes it. */
const values = args => ({
  values: Object.fromEntries(args.splice(0).map(arg => {
    const [, name, value] = arg.match(/^([^=]+)=(.*)$/s) ?? fail('invalidAssignment', arg);
    return [name, value || null];
  })),
});

const [resource, node] = [one('resource'), one('node')];

/** The API path and the argument parsers of each command. */
const commands = {
  'configure confirm': ['/configuration/confirm'],
  'configure delete': ['/configuration/delete', all('ids')],
  'configure undo': ['/configuration/undo', one('version')],
  'configure undo --change': ['/configuration/undo', one('change')],
  'configure undo --policies': ['/policies/undo', one('version')],
  'fence confirm': ['/nodes/confirm-down', node],
  'fence node': ['/nodes/fence', node],
  'node attribute': ['/nodes/attributes', node, values],
  'node attribute --utilization': ['/nodes/utilization', node, values],
  'policy load': ['/policies/load', files],
  'policy remove': ['/policies/remove', all('names')],
  'property set': ['/configuration/properties', values],
  'property unset': ['/configuration/properties', unset],
  'recipe apply': ['/recipes/apply', one('recipe'), values],
  'resource meta': ['/resources/meta-attributes', resource, values],
  'resource move --promoted': ['/resources/move', resource, node, () => ({promoted: true})],
  'resource param': ['/resources/parameters', resource, values],
  'resource param --utilization': ['/resources/utilization', resource, values],
};
for (const [noun, verbs, ...parsers] of [
  ['resource', 'start stop manage unmanage', all('resources')],
  ['resource', 'restart cleanup refresh move ban clear', resource, node],
  ['node', 'standby online maintenance ready', all('nodes')],
  ['ticket', 'grant revoke standby activate', one('ticket')],
]) {
  verbs.split(' ').forEach(verb => { commands[`${noun} ${verb}`] = [`/${noun}s/${verb}`, ...parsers]; });
}
for (const verb of ['colocation', 'monitor']) {
  commands[`configure ${verb}`] = ['/configuration/define', args => ({statement: [verb, ...args.splice(0)]})];
}

function fail(message, argument) {
  throw new Error(t(message, argument));
}

/**
 * Previews a command or, given the ID of its preview, applies it. Returns its ChangeResult, and
 * throws if it is unsupported or fails.
 * @param words the arguments, such as ['resource', 'move', 'web', 'n2']
 * @param policies the files for `policy load`, as [{name, text}]
 * @param line a typed command instead of `words`; one that is no change returns {output, exitCode}
 */
export async function execute({words, policies, line}, previewId) {
  const {endpoint, force, body} = words ? translate(words, policies) : {endpoint: '/command', body: {line}};
  const confirms = previewId !== undefined;
  return post(`${endpoint}?dryRun=${!confirms}${force ? '&force=true' : ''}`, body,
    confirms ? {'If-Match': `"${previewId}"`} : {});
}

const open = proposal => dispatchEvent(new CustomEvent('propose', {detail: proposal}));

/**
 * Opens the preview of a command.
 * @param more its `policies`, a `warning`, `onApplied`, and `onRejected`, which takes over an error that has `fields`
 */
export const propose = (words, more) => open({words, ...more});

/** Opens the preview or the output of a typed command. */
export const proposeLine = line => open({line});

function translate(words, policies) {
  const args = words.filter(word => word !== '--force');
  const force = args.length < words.length;
  const name = args.splice(0, args.slice(0, 3).join(' ') in commands ? 3 : 2).join(' ');
  const [endpoint, ...parsers] = Object.hasOwn(commands, name) ? commands[name] : fail('unsupported', name);
  args.filter(arg => arg.startsWith('--')).forEach(option => fail('unsupported', option));
  const body = Object.assign({}, ...parsers.map(parse => parse(args, policies)));
  if (args.length > 0) {
    fail('unsupported', args.join(' '));
  }
  return {endpoint, force, body};
}

/** Whether the user may change the cluster, and the cluster can accept a change. */
export const canChange = ({user, connected, status}) =>
  user.role === 'operator' && connected && Boolean(status.leader) && status.quorate;

/** Renders a button that previews a command, or nothing if the command cannot be run from here now. */
export function commandButton(state, label, ...words) {
  try {
    translate(words);
  } catch {
    return null;
  }
  // Fencing and its confirmation are how a member can regain quorum.
  const allowed = words[0] === 'fence' ? state.user.role === 'operator' && state.connected : canChange(state);
  return allowed && h('button', {
    class: 'button command', type: 'button', title: `rulemaker ${words.join(' ')}`, onClick: () => propose(words),
  }, label);
}

/** Returns the command that reverts one change and keeps all others, or null if there is none. */
export const undoCommand = ({undo}) => undo?.change ? ['configure', 'undo', '--change', undo.change]
  : undo?.ticket ? ['ticket', undo.action.toLowerCase(), undo.ticket] : null;
