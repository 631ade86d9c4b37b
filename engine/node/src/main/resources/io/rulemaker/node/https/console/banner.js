// The notice that the status is unknown, for the page and for a dialog that covers it.
import {h} from './preact.module.js';
import {t} from './messages.js';

/** Reports that the status is unknown, with links to the consoles of the other members. */
export function banner({status, silent, error}) {
  const others = Object.keys(status?.hosts ?? {}).filter(name => name !== status.node);
  return (silent || error) && h('div', {class: 'problem bad banner', role: 'alert'},
    h('p', {}, h('b', {}, silent ? t('notResponding', status?.node ?? location.hostname) : error)),
    others.length > 0 && t('otherConsoles'),
    others.map(name => h('a', {class: 'button', href: consoleOf(name, status)}, name)));
}

/**
 * Returns the URL of this page on another member, by node name if it was opened by node name.
 */
function consoleOf(name, {node, hosts}) {
  const url = new URL(location.hash, location.origin);
  const [first, ...domain] = url.hostname.split('.');
  url.hostname = first === node ? [name, ...domain].join('.') : hosts[name];
  return url.href;
}
