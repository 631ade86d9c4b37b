// The client of the node's API; see /api/v1/openapi.json.
import {t} from './messages.js';

// Use an absolute URL: browsers refuse relative ones if the page's URL contains credentials.
const API = location.origin + '/api/v1';

/**
 * The first header keeps the server from triggering the browser's own login prompt. The second
 * completes the session cookie, which other ports of this host receive too.
 */
const sessionHeaders = () => ({
  'X-Requested-With': 'console',
  'X-Session-Secret': localStorage.getItem('session') ?? '',
});

/** The server sends two events per second. If none arrives for this long, the status is unknown. */
const SILENCE_MS = 4000;

/**
 * Reconnect after this long without an event, because a host that lost power never closes the
 * connection.
 */
const RECONNECT_MS = 10000;

/** The server ends a request after 90 s, unless its host has lost power. */
const REQUEST_MS = 100000;

const RETRY_MS = 1000;

/** Passes the events to all tabs. A browser allows only six connections to a server. */
const tabs = new BroadcastChannel('events');

/** Handles an event in this tab. */
let handle = () => {};

function publish(name, data) {
  tabs.postMessage({name, data});
  handle(name, data);
}

/**
 * Subscribes to the event stream, which one tab reads for all. `on.silent` is called when the
 * server stops responding.
 */
export function subscribe(on) {
  let silence;
  const expectEvent = () => {
    clearTimeout(silence);
    silence = setTimeout(on.silent, SILENCE_MS);
  };
  const handlers = {
    user: data => on.user(JSON.parse(data)),
    status: data => on.status(JSON.parse(data)),
    unavailable: on.unavailable,
    alive: on.alive,
    loggedOut: on.loggedOut,
  };
  handle = (name, data) => {
    if (['status', 'unavailable', 'alive'].includes(name)) {
      expectEvent();
    }
    handlers[name]?.(data);
  };
  tabs.addEventListener('message', ({data: {name, data}}) => handle(name, data));
  tabs.postMessage({name: 'opened'});
  navigator.locks.request('events', readForAllTabs);
  expectEvent();
}

/** Reads the stream until the session ends. A tab that opens later gets the latest events. */
async function readForAllTabs() {
  const latest = new Map();
  const repeat = ({data: {name}}) => name === 'opened' && latest.forEach(event => tabs.postMessage(event));
  tabs.addEventListener('message', repeat);
  const onEvent = (name, data) => {
    if (name !== 'alive') {
      latest.set(name === 'user' ? name : 'state', {name, data});
    }
    publish(name, data);
  };
  // The server ends a healthy stream every minute.
  while (await readStream(onEvent)) {
    await pause(RETRY_MS);
  }
  tabs.removeEventListener('message', repeat);
  publish('loggedOut');
}

/**
 * Reads one connection to its end, and returns false if the session has ended. An EventSource can
 * neither send headers nor reveal why a request failed.
 */
async function readStream(onEvent) {
  const stream = new AbortController();
  let timeout;
  const expectData = () => {
    clearTimeout(timeout);
    timeout = setTimeout(() => stream.abort(), RECONNECT_MS);
  };
  expectData();
  const response = await fetch(API + '/events', {headers: sessionHeaders(), signal: stream.signal}).catch(() => null);
  const reader = response?.ok && response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let chunk; reader && (chunk = await reader.read().catch(() => ({}))).value !== undefined;) {
    expectData();
    const events = (rest + chunk.value).split('\n\n');
    rest = events.pop();
    for (const [, name, data] of events.map(event => /^event: (\w+)\ndata: (.*)/s.exec(event)).filter(Boolean)) {
      if (name === 'loggedOut') {
        return false;
      }
      onEvent(name, data);
    }
  }
  return response?.status !== 401;
}

const pause = ms => new Promise(resolve => setTimeout(resolve, ms));

/** Sends a request. The browser's own error, "Failed to fetch", would not say what has failed. */
const send = (path, options, failure) => fetch(API + path, {...options, signal: AbortSignal.timeout(REQUEST_MS)}).catch(() => {
  throw new Error(t(failure, location.hostname));
});

/** Returns the JSON at a path, retrying while the node is busy or not ready. Throws on other errors. */
export async function get(path) {
  const response = await send(path, {headers: sessionHeaders()}, 'notResponding');
  if (response.status === 503 || response.status === 429) {
    await pause(RETRY_MS);
    return get(path);
  }
  return parse(response);
}

/** Sends a JSON request once and returns the response. Throws on errors. */
export async function post(path, body, headers = {}) {
  return parse(await send(path, {
    method: 'POST',
    headers: {...sessionHeaders(), ...headers, 'Content-Type': 'application/json'},
    body: JSON.stringify(body),
  }, 'noResponse'));
}

/** Starts a session. Throws if the credentials are rejected. */
export async function logIn(name, token) {
  const pair = new TextEncoder().encode(`${name}:${token}`);
  const {secret} = await post('/login', {}, {Authorization: 'Basic ' + btoa(String.fromCharCode(...pair))});
  localStorage.setItem('session', secret);
}

async function parse(response) {
  const json = await response.json();
  if (!response.ok) {
    if (response.status === 401) {
      handle('loggedOut');
    }
    throw Object.assign(new Error(json.detail), {preview: json.preview, fields: json.fields, status: response.status});
  }
  return json;
}
