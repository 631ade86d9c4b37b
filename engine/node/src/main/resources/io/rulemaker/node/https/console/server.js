// The client of the node's API; see /api/v1/openapi.json.

// Use an absolute URL: browsers refuse relative ones if the page's URL contains credentials.
const API = location.origin + '/api/v1';

/** Tells the server not to trigger the browser's own login prompt. */
const HEADERS = {'X-Requested-With': 'console'};

/** The server sends two events per second. If none arrives for this long, the status is unknown. */
const SILENCE_MS = 4000;

/**
 * Reconnect after this long without an event, because a host that lost power never closes the
 * connection.
 */
const RECONNECT_MS = 10000;

const RETRY_MS = 1000;

/**
 * Subscribes to the event stream. `on.silent` is called when the server stops responding,
 * and `on.loggedOut` ends the subscription.
 */
export function subscribe(on) {
  let events, silence, reconnect;
  const reconnectAfter = ms => {
    clearTimeout(reconnect);
    reconnect = setTimeout(connect, ms);
  };
  const expectEvent = () => {
    clearTimeout(silence);
    silence = setTimeout(on.silent, SILENCE_MS);
    reconnectAfter(RECONNECT_MS);
  };
  const listen = (name, handle) => events.addEventListener(name, event => {
    expectEvent();
    handle(event.data);
  });
  async function connect() {
    events?.close();
    reconnectAfter(RECONNECT_MS);
    // An EventSource does not reveal why a request failed.
    const probe = await fetch(API + '/events', {
      method: 'HEAD', headers: HEADERS, signal: AbortSignal.timeout(RECONNECT_MS - RETRY_MS),
    }).catch(() => null);
    if (probe?.status === 401) {
      clearTimeout(silence);
      clearTimeout(reconnect);
      on.loggedOut();
    } else if (probe?.ok) {
      open();
    } else {
      reconnectAfter(RETRY_MS);
    }
  }
  function open() {
    events = new EventSource(API + '/events');
    events.addEventListener('user', event => on.user(JSON.parse(event.data)));
    listen('status', data => on.status(JSON.parse(data)));
    listen('unavailable', on.unavailable);
    listen('alive', on.alive);
    events.onerror = () => { // the server also ends a healthy stream every minute
      events.close();
      reconnectAfter(RETRY_MS);
    };
  }
  connect();
  expectEvent();
}

/** Returns the JSON at a path, retrying while the node is not ready. Throws on other errors. */
export async function get(path) {
  const response = await fetch(API + path, {headers: HEADERS});
  if (response.status === 503) {
    await new Promise(resolve => setTimeout(resolve, 1000));
    return get(path);
  }
  return parse(response);
}

/** Sends a JSON request once and returns the response. Throws on errors. */
export async function post(path, body, headers = {}) {
  return parse(await fetch(API + path, {
    method: 'POST',
    headers: {...HEADERS, ...headers, 'Content-Type': 'application/json'},
    body: JSON.stringify(body),
  }));
}

/** Starts a session. Throws if the credentials are rejected. */
export function logIn(name, token) {
  const pair = new TextEncoder().encode(`${name}:${token}`);
  return post('/login', {}, {Authorization: 'Basic ' + btoa(String.fromCharCode(...pair))});
}

async function parse(response) {
  const json = await response.json();
  if (!response.ok) {
    throw new Error(json.detail);
  }
  return json;
}
