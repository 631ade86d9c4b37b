// Links within the console.

/** Returns the URL fragment of a page or dialog. */
export function path(...parts) {
  return '#/' + parts.map(encodeURIComponent).join('/');
}

/** Returns the parts of a URL fragment; none if it is malformed. */
export function parts(fragment) {
  try {
    return fragment.replace(/^#\/?/, '').split('/').map(decodeURIComponent);
  } catch {
    return [];
  }
}
