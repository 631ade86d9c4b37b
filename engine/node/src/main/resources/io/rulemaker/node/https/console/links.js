// Links within the console.

/** Returns the URL fragment of a page or dialog. */
export function path(...parts) {
  return '#/' + parts.map(encodeURIComponent).join('/');
}
