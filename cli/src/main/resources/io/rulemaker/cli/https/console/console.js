// The console: keeps what is known, and draws it anew when that changes.
import {h, render} from './preact.module.js';
import {follow} from './server.js';
import {cluster} from './cluster.js';
import {Dialog} from './dialogs.js';
import {Failures} from './failures.js';
import {incidents, lately} from './incidents.js';
import {path} from './links.js';
import {Policies} from './policies.js';
import {Recipes} from './recipes.js';
import {languages, speak, t} from './words.js';

const state = {
  status: null, // the document of /status
  user: {name: '', role: 'viewer'},
  connected: false,
  trouble: '', // why there is no status
  filter: '',
  address: [''], // of the page, which may lie under a dialog
  files: {}, // for the command that is looked at
  values: [], // of it that are not for the address and the browser's history
  done: null, // what was done last: {text, undo}
};

/** By the first word of the address. */
const pages = {
  '': cluster,
  failures: props => h(Failures, props),
  incidents,
  timeline: lately,
  policies: props => h(Policies, props),
  recipes: props => h(Recipes, props),
};

let drawn = false;

/** Changes what is known, and draws it soon. */
function update(change) {
  Object.assign(state, change);
  if (!drawn) {
    drawn = true;
    requestAnimationFrame(() => {
      drawn = false;
      draw();
    });
  }
}

function draw() {
  const before = places();
  render(frame(), document.body);
  move(before);
  const worst = state.status?.problems[0].kind === 'ok' ? '' : '● ';
  document.title = worst + (state.status?.cluster ?? 'Rulemaker');
}

function frame() {
  const {status, address: [page]} = state;
  return [
    h('header', {},
      h('a', {href: '#/', class: 'name'},
        h('img', {src: '/console/icon.svg', alt: ''}), status?.cluster ?? 'Rulemaker'),
      h('nav', {'aria-label': t('pages')}, Object.keys(pages).map(name =>
        h('a', {href: '#/' + name, 'aria-current': name === page ? 'page' : null},
          t(name || 'cluster')))),
      h('input', {
        type: 'search', placeholder: t('find'), 'aria-label': t('find'), value: state.filter,
        title: 'resource restart web',
        onInput: event => update({filter: event.target.value}),
        onKeyDown: event => event.key === 'Enter' && command(event.target.value),
      }),
      h('span', {class: state.connected ? 'live' : 'live off', role: 'status'},
        t(state.connected ? 'live' : 'disconnected')),
      h('select', {
        'aria-label': t('language'),
        onChange: event => { speak(event.target.value); update({}); },
      }, Object.entries(languages).map(([code, name]) =>
        h('option', {value: code, selected: code === document.documentElement.lang}, name))),
      h('span', {class: 'user'}, state.user.name)),
    h('main', {class: state.connected ? '' : 'stale'},
      state.trouble && h('p', {class: 'trouble bad'}, state.trouble),
      status && pages[page]({state, update})),
    status && h(Dialog, {path: location.hash, state, update}),
    state.done && toast(state.done),
  ];
}

/** Whatever the program does can be typed, too: its preview opens. */
function command(text) {
  const words = text.trim().replace(/^rulemaker\s+/, '').split(/\s+/);
  if (words.length > 1) {
    update({filter: '', values: words[0] === 'recipe' ? words.splice(3) : []});
    location.hash = path('do', ...words);
  }
}

/** What was done last, and the way back. */
function toast({text, undo}) {
  return h('aside', {class: 'toast', role: 'status'},
    h('p', {}, text),
    undo.length > 0 && h('a', {class: 'button', href: path('do', ...undo)}, t('undo')),
    h('button', {class: 'close', 'aria-label': t('close'), onClick: () => update({done: null})}, '×'));
}

/** Where each resource is drawn, by the name of its element. */
function places() {
  const found = new Map();
  document.querySelectorAll('[data-moves]').forEach(element =>
    found.set(element.dataset.moves, element.getBoundingClientRect()));
  return found;
}

/** Lets what is elsewhere now come from where it was. */
function move(before) {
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

/** A dialog lies over the page that was there before. */
function turn() {
  const address = location.hash.replace(/^#\/?/, '').split('/').map(decodeURIComponent);
  update(address[0] in pages ? {address, files: {}, values: []} : {});
}

speak(localStorage.getItem('language') ?? navigator.language.slice(0, 2));
addEventListener('hashchange', turn);
turn();
follow({
  user: user => update({user}),
  status: status => update({status, connected: true, trouble: ''}),
  trouble: trouble => update({connected: false, trouble: trouble ?? state.trouble}),
});
