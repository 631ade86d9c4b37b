// What the console asks of the node that serves it. A program can ask the same: see /openapi.json.

/** Whatever user and token stand in the address of the page: browsers refuse to ask with them. */
const here = location.origin;

/** Follows the cluster: calls `on.user`, `on.status` and `on.trouble` whenever there is news. */
export function follow(on) {
  const events = new EventSource(here + '/api/v1/events');
  events.addEventListener('user', event => on.user(JSON.parse(event.data)));
  events.addEventListener('status', event => on.status(JSON.parse(event.data)));
  events.addEventListener('unavailable', event => on.trouble(event.data));
  events.onerror = () => {
    on.trouble(null);
    if (events.readyState === EventSource.CLOSED) { // refused, which a browser takes as final
      setTimeout(() => follow(on), 5000);
    }
  };
}

/** Reads a document, again if the node is not ready; throws what it says if it refuses. */
export async function get(path) {
  const answer = await fetch(here + '/api/v1' + path, {headers: {Accept: 'application/json'}});
  if (answer.status === 503) {
    await new Promise(resolve => setTimeout(resolve, 1000));
    return get(path);
  }
  if (!answer.ok) {
    throw new Error((await answer.json()).detail);
  }
  return answer.json();
}

/**
 * Has a command carried out, or only says what it would do.
 * @param files texts by file name, for commands that read files
 * @returns {exitCode, output, errors, effects, fenced, undo}
 */
export async function run(command, preview, files = {}) {
  const answer = await fetch(here + '/run', {
    method: 'POST',
    headers: {'Content-Type': 'application/json'},
    body: JSON.stringify({command, preview, files}),
  });
  return answer.ok
    ? answer.json()
    : {exitCode: 70, output: [], errors: [await answer.text()], effects: [], fenced: [], undo: []};
}
