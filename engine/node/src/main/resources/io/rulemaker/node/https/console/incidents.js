// The recent timeline, and the incident reports.
import {Component, h} from './preact.module.js';
import {path} from './links.js';
import {get} from './server.js';
import {Timeline} from './timeline.js';
import {t} from './messages.js';

/** Loads a path of the API and renders the response. */
class Loaded extends Component {
  componentDidMount() {
    get(this.props.from).then(
      data => this.setState({data}), error => this.setState({error: error.message}));
  }

  render({draw, optional}, {data, error}) {
    return data ? draw(data)
      : !optional && h('p', {class: error ? 'problem bad' : 'facts'}, error || t('loading'));
  }
}

export const recentTimeline = () => h(Loaded, {
  key: 'timeline', from: '/timeline', draw: ({timeline}) => h(Timeline, {timeline}),
});

/** Shows what the agent printed for each failed action of the status. */
export const agentOutput = failures => h(Loaded, {
  key: JSON.stringify(failures), from: '/timeline', optional: true,
  draw: ({timeline}) => failures.map(({op_key: key, task, node}) => {
    const resource = key.slice(0, key.lastIndexOf(`_${task}_`));
    const event = timeline.events.findLast(each => each.kind === 'FAILURE'
      && each.subject === resource && each.text.includes(`: ${task} on ${node} `));
    return event?.details.length > 0 && h('details', {class: 'output', open: failures.length <= 3},
      h('summary', {}, event.text), h('pre', {}, event.details.join('\n')));
  }),
});

/** Lists all incidents, or shows the one in the route. */
export function incidents({state}) {
  const [, id] = state.route;
  return id
    ? h(Loaded, {
      key: id, from: '/incidents/' + encodeURIComponent(id),
      draw: ({timeline, incidents: [incident]}) => [incidentReport(incident, state.user), h(Timeline, {timeline})],
    })
    : h(Loaded, {
      key: 'incidents', from: '/timeline', draw: all => all.incidents.length === 0
        ? h('p', {class: 'problem ok'}, h('b', {}, t('noIncidents')))
        : h('ul', {class: 'incidents'}, all.incidents.map(incident =>
          h('li', {}, h('a', {href: path('incidents', incident.id)},
            h('time', {}, new Date(incident.fromMs).toLocaleString(undefined, {hour12: false})),
            h('b', {}, incident.summary),
            h('small', {}, outageSummary(incident)))))),
    });
}

const seconds = ms => (ms / 1000).toFixed(1);

/** Counts the services that were down, and adds up the outages of each. */
function outageSummary({outages}) {
  if (outages.length === 0) return t('noDowntime');
  const totalMs = new Map();
  outages.forEach(({service, durationMs}) => totalMs.set(service, (totalMs.get(service) ?? 0) + durationMs));
  return (outages.some(each => !each.to) ? t('ongoing') + ': ' : '')
    + t('outageSummary', totalMs.size, seconds(Math.max(...totalMs.values())));
}

/** Describes an incident, its outages and a suggested remedy. */
function incidentReport(incident, user) {
  const longest = Math.max(1, ...incident.outages.map(each => each.durationMs));
  return h('section', {class: 'report'},
    h('h1', {}, incident.summary, h('small', {}, new Date(incident.fromMs).toLocaleString(undefined, {hour12: false}))),
    h('ul', {class: 'outages'}, incident.outages.map(({service, from, to, minDurationMs, durationMs: ms}) => h('li', {},
      h('b', {}, service), h('span', {class: 'bar'}, h('i', {class: 'minus', style: {flexGrow: ms / longest}}),
        h('i', {class: 'rest', style: {flexGrow: 1 - ms / longest}})),
      h('span', {}, `${seconds(minDurationMs)}–${seconds(ms)} s`), h('small', {}, `${from} → ${to || '–'}`)))),
    incident.longestStep && h('p', {}, h('small', {}, t('longest')), ' ', incident.longestStep),
    incident.remedy && h('p', {}, h('small', {}, t('reduceImpact')), ' ', h('code', {}, incident.remedy), ' ',
      user.role === 'operator' &&
        h('a', {class: 'button', href: path('do', ...incident.remedy.split(' '))}, t('preview'))));
}
