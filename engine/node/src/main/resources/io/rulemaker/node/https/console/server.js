// The client of the node's API; see /api/v1/openapi.json.

// Not a relative URL: browsers refuse to fetch those if the page's URL contains credentials.
const API = location.origin + '/api/v1';

/** Subscribes to the event stream. `on.unavailable` receives null if the connection is lost. */
export function subscribe(on) {
  const events = new EventSource(API + '/events');
  events.addEventListener('user', event => on.user(JSON.parse(event.data)));
  events.addEventListener('status', event => on.status(JSON.parse(event.data)));
  events.addEventListener('unavailable', event => on.unavailable(event.data));
  events.onerror = () => {
    on.unavailable(null);
    if (events.readyState === EventSource.CLOSED) { // browsers do not reconnect after an HTTP error
      setTimeout(() => subscribe(on), 5000);
    }
  };
}

/** Returns the JSON at a path, retrying while the node is not ready. Throws on other errors. */
export async function get(path) {
  const response = await fetch(API + path);
  if (response.status === 503) {
    await new Promise(resolve => setTimeout(resolve, 1000));
    return get(path);
  }
  return parse(response);
}

/** Sends a JSON request once and returns the response. Throws on errors. */
export async function post(path, body) {
  return parse(await fetch(API + path, {
    method: 'POST',
    headers: {'Content-Type': 'application/json'},
    body: JSON.stringify(body),
  }));
}

async function parse(response) {
  const json = await response.json();
  if (!response.ok) {
    throw new Error(json.detail);
  }
  return json;
}
