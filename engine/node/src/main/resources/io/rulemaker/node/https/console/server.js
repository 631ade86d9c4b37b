// The client of the node's API; see /api/v1/openapi.json.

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

const RETRY_MS = 1000;

/**
 * Subscribes to the event stream. `on.silent` is called when the server stops responding,
 * and `on.loggedOut` ends the subscription.
 */
export function subscribe(on) {
  let stream, silence, reconnect;
  const reconnectAfter = ms => {
    clearTimeout(reconnect);
    reconnect = setTimeout(connect, ms);
  };
  const expectEvent = () => {
    clearTimeout(silence);
    silence = setTimeout(on.silent, SILENCE_MS);
    reconnectAfter(RECONNECT_MS);
  };
  const handlers = {
    user: data => on.user(JSON.parse(data)),
    status: data => on.status(JSON.parse(data)),
    unavailable: on.unavailable,
    alive: on.alive,
  };
  // An EventSource can neither send headers nor reveal why a request failed.
  async function connect() {
    stream?.abort();
    const own = stream = new AbortController();
    reconnectAfter(RECONNECT_MS);
    const response = await fetch(API + '/events', {headers: sessionHeaders(), signal: own.signal}).catch(() => null);
    if (response?.status === 401) {
      clearTimeout(silence);
      clearTimeout(reconnect);
      on.loggedOut();
      return;
    }
    try {
      if (response?.ok) {
        await read(response.body.pipeThrough(new TextDecoderStream()).getReader());
      }
    } finally {
      if (own === stream) {
        reconnectAfter(RETRY_MS); // the server also ends a healthy stream every minute
      }
    }
  }
  async function read(reader) {
    let rest = '';
    for (let chunk; (chunk = await reader.read().catch(() => ({}))).value !== undefined;) {
      const events = (rest + chunk.value).split('\n\n');
      rest = events.pop();
      for (const [, name, data] of events.map(event => /^event: (\w+)\ndata: (.*)/s.exec(event) ?? [])) {
        if (name && name !== 'user') {
          expectEvent();
        }
        handlers[name]?.(data);
      }
    }
  }
  connect();
  expectEvent();
}

/** Returns the JSON at a path, retrying while the node is not ready. Throws on other errors. */
export async function get(path) {
  const response = await fetch(API + path, {headers: sessionHeaders()});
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
    headers: {...sessionHeaders(), ...headers, 'Content-Type': 'application/json'},
    body: JSON.stringify(body),
  }));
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
    throw new Error(json.detail);
  }
  return json;
}
