// The console: holds the state and renders it after each change.
import {h, render} from './preact.module.js';
import {post, subscribe} from './server.js';
import {banner} from './banner.js';
import {cluster, outageNotice} from './cluster.js';
import {commandButton, proposeLine} from './commands.js';
import {Dialog, dialogs, findResource} from './dialogs.js';
import {claimDrafts, discardDrafts} from './drafts.js';
import {failures} from './failures.js';
import {incidents, recentTimeline} from './incidents.js';
import {parts, path} from './links.js';
import {Login} from './login.js';
import {Policies} from './policies.js';
import {Recipes} from './recipes.js';
import {languages, setLanguage, t} from './messages.js';

const state = {
  status: null, // from /api/v1/status
  user: {name: '', role: 'viewer'},
  loggedOut: false,
  connected: false, // whether the status is current
  silent: false, // whether the server has stopped responding
  error: '', // why the status is unavailable
  filter: '',
  route: [''], // the route of the page, which a dialog may cover
  dialog: null, // the route of that dialog: [kind, name]
  proposal: null, // the command that awaits confirmation, which may contain secrets: see commands.js
  done: null, // the last change: {text, undo}
};

/** The pages by the first segment of the route. */
const pages = {
  '': cluster,
  failures,
  incidents,
  timeline: recentTimeline,
  policies: props => h(Policies, props),
  recipes: props => h(Recipes, props),
};

let renderScheduled = false;

/** Updates the state and schedules rendering. */
function update(change) {
  Object.assign(state, change);
  if (change.user?.name) {
    claimDrafts(change.user.name);
  }
  // A tab in the background is not rendered, but its title is visible.
  const marker = state.status?.problems[0].kind === 'ok' && state.connected ? '' : '● ';
  document.title = marker + (state.status?.cluster ?? 'Rulemaker');
  if (!renderScheduled) {
    renderScheduled = true;
    requestAnimationFrame(() => {
      renderScheduled = false;
      draw();
    });
  }
}

function draw() {
  const before = positions();
  render(state.loggedOut ? h(Login) : frame(), document.body);
  animateMoves(before);
}

function frame() {
  const {status, route: [page]} = state;
  const field = t(state.user.role === 'operator' ? 'find' : 'search');
  return [
    h('header', {},
      h('a', {href: '#/', class: 'name'},
        h('img', {src: '/console/icon.svg', alt: ''}), status?.cluster ?? 'Rulemaker'),
      h('nav', {'aria-label': t('pages')}, Object.keys(pages).map(name =>
        h('a', {href: '#/' + name, 'aria-current': name === page ? 'page' : null},
          t(name || 'cluster')))),
      h('input', {
        type: 'search', placeholder: field, 'aria-label': field, value: state.filter,
        autocomplete: 'off', autocapitalize: 'off', spellcheck: false,
        onInput: event => update({filter: event.target.value}),
        onKeyDown: event => event.key === 'Enter' && !event.isComposing && enter(event),
      }),
      h('span', {class: state.connected ? 'live' : 'live off', role: 'status'},
        t(state.connected ? 'live' : 'disconnected')),
      h('select', {
        'aria-label': t('language'),
        onChange: event => { setLanguage(event.target.value); update({}); },
      }, Object.entries(languages).map(([code, name]) =>
        h('option', {value: code, selected: code === document.documentElement.lang}, name))),
      h('span', {class: 'user'}, state.user.name),
      h('button', {class: 'button', onClick: logOut}, t('logOut'))),
    banner(state),
    state.done && toast(state.done), // It precedes the page, so that the keyboard reaches Undo quickly.
    h('main', {class: state.connected ? '' : 'stale'},
      state.connected && page !== '' && outageNotice(status),
      status && pages[page]({state, update})),
    status && h(Dialog, {state, update}),
  ];
}

function logOut() {
  discardDrafts();
  post('/logout', {}).then(() => location.reload(), error => update({done: {text: error.message}}));
}

/** Opens the resource or node that the field names, or else runs its text as a command. */
function enter(event) {
  const text = event.target.value.trim();
  const kind = state.status?.nodes.some(node => node.name === text) ? 'node'
    : state.status && findResource(state.status.resources, text) && 'resource';
  event.preventDefault(); // The key would also press the first button of the dialog.
  if (kind) {
    location.hash = path(kind, text);
  } else if (text && state.user.role === 'operator') {
    update({filter: ''});
    proposeLine(text);
  }
}

/** Shows the last change, with a button to undo it. */
function toast({text, undo}) {
  return h('aside', {class: 'toast', role: 'status'},
    h('p', {}, text),
    undo && commandButton(state, t('undo'), ...undo),
    h('button', {class: 'close', 'aria-label': t('close'), onClick: () => update({done: null})}, '×'));
}

/** Returns the position of each resource on the screen. */
function positions() {
  const found = new Map();
  document.querySelectorAll('[data-moves]').forEach(element =>
    found.set(element.dataset.moves, element.getBoundingClientRect()));
  return found;
}

/** Animates resources from their previous positions. */
function animateMoves(before) {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches || !before.size || before.size > 500) {
    return;
  }
  document.querySelectorAll('[data-moves]').forEach(element => {
    const from = before.get(element.dataset.moves);
    const to = element.getBoundingClientRect();
    if (!from) {
      element.animate({opacity: [0, 1]}, 400);
    } else if (Math.hypot(from.x - to.x, from.y - to.y) > 2) {
      element.animate(
        {transform: [`translate(${from.x - to.x}px, ${from.y - to.y}px)`, 'none']},
        {duration: 700, easing: 'cubic-bezier(.3, 0, .1, 1)'});
    }
  });
}

/** Updates the view when the URL changes. A dialog is shown on top of the previous page. */
function navigate() {
  const route = parts(location.hash);
  if (Object.hasOwn(pages, route[0])) {
    update({route, dialog: null, proposal: null});
  } else if (Object.hasOwn(dialogs, route[0]) && route.length === 2) {
    update({dialog: route, proposal: null});
  } else {
    location.replace(path(...state.route));
  }
}

setLanguage(localStorage.getItem('language') ?? navigator.language.slice(0, 2));
// After the console has changed the URL itself, the event comes late, and must not discard a newer proposal.
addEventListener('hashchange', () => location.hash !== path(...state.dialog ?? state.route) && navigate());
document.addEventListener('visibilitychange', () => update({}));
addEventListener('propose', ({detail}) => update({proposal: detail}));
navigate();
subscribe({
  user: user => state.loggedOut ? location.reload() : update({user}), // another tab has logged in
  status: status => update({status, connected: true, silent: false, error: ''}),
  unavailable: error => update({connected: false, silent: false, error}),
  alive: () => state.silent && update({connected: !state.error, silent: false}),
  loggedOut: () => update({loggedOut: true, status: null, proposal: null}),
  silent: () => update({connected: false, silent: true}),
});
