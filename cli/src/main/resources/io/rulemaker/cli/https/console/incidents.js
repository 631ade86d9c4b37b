// The time line of the last day, and the accounts of what failed.
import {Component, h} from './preact.module.js';
import {path} from './links.js';
import {get} from './server.js';
import {Timeline} from './timeline.js';
import {t} from './words.js';

/** Loads what the address asks for, and draws it. */
class Loaded extends Component {
  componentDidMount() {
    get(this.props.from).then(
      account => this.setState({account}), error => this.setState({error: error.message}));
  }

  render({draw}, {account, error}) {
    return account ? draw(account)
      : h('p', {class: error ? 'trouble bad' : 'facts'}, error || t('loading'));
  }
}

/** What happened lately. */
export const lately = () => h(Loaded, {
  key: 'timeline', from: '/timeline', draw: ({timeline}) => h(Timeline, {timeline}),
});

/** All incidents, or the one that the address names. */
export function incidents({state}) {
  const [, id] = state.address;
  return id
    ? h(Loaded, {
      key: id, from: '/incidents/' + encodeURIComponent(id),
      draw: ({timeline, incidents: [incident]}) => [account(incident, state.user), h(Timeline, {timeline})],
    })
    : h(Loaded, {
      key: 'incidents', from: '/timeline', draw: all => all.incidents.length === 0
        ? h('p', {class: 'trouble ok'}, h('b', {}, t('nothingFailed')))
        : h('ul', {class: 'incidents'}, all.incidents.map(incident =>
          h('li', {}, h('a', {href: path('incidents', incident.id)},
            h('time', {}, new Date(incident.fromMs).toLocaleString(undefined, {hour12: false})),
            h('b', {}, incident.what),
            h('small', {}, lost(incident)))))),
    });
}

const seconds = ms => (ms / 1000).toFixed(1);

const lost = ({outages}) => outages.length === 0
  ? t('noneAway')
  : (outages.some(each => !each.to) ? t('notOver') + ': ' : '')
    + t('wereAway', outages.length, seconds(Math.max(...outages.map(each => each.ms))));

/** What happened, what was lost, and what would have been better. */
function account(incident, user) {
  const longest = Math.max(1, ...incident.outages.map(each => each.ms));
  return h('section', {class: 'account'},
    h('h1', {}, incident.what, h('small', {}, new Date(incident.fromMs).toLocaleString(undefined, {hour12: false}))),
    h('ul', {class: 'outages'}, incident.outages.map(({service, from, to, ms}) => h('li', {},
      h('b', {}, service), h('span', {class: 'bar'}, h('i', {class: 'minus', style: {flexGrow: ms / longest}}),
        h('i', {class: 'rest', style: {flexGrow: 1 - ms / longest}})),
      h('span', {}, `${seconds(ms)} s`), h('small', {}, `${from} → ${to || '–'}`)))),
    incident.longest && h('p', {}, h('small', {}, t('longest')), ' ', incident.longest),
    incident.remedy && h('p', {}, h('small', {}, t('lessHarm')), ' ', h('code', {}, incident.remedy), ' ',
      user.role === 'operator' &&
        h('a', {class: 'button', href: path('do', ...incident.remedy.split(' '))}, t('look'))));
}
