// The recent timeline, and the incident reports.
import {h} from './preact.module.js';
import {commandButton} from './commands.js';
import {warnings} from './confirm.js';
import {path} from './links.js';
import {Live} from './live.js';
import {get} from './server.js';
import {seconds, Timeline} from './timeline.js';
import {dateTime, t} from './messages.js';

/** Renders the response of a path of the API, and keeps it as current as `revision`. */
const loaded = ({key, from, revision, draw, optional}) => h(Live, {
  key, revision, load: () => get(from),
  draw: (data, error) => data ? draw(data)
    : !optional && h('p', {class: error ? 'problem bad' : 'facts'}, error || t('loading')),
});

export const recentTimeline = ({state}) => loaded({
  key: 'timeline', from: '/timeline', revision: state.status,
  draw: all => [warnings(all.warnings), h(Timeline, {timeline: all.timeline})],
});

/** Shows what the agent printed for each failed action of the status. */
export const agentOutput = failures => loaded({
  key: 'output', revision: JSON.stringify(failures), from: '/timeline', optional: true,
  draw: ({timeline}) => failures.map(({op_key: key, task, node}) => {
    const resource = key.slice(0, key.lastIndexOf(`_${task}_`));
    const event = timeline.events.findLast(each => each.subject === resource
      && each.operation?.task === task && each.operation.node === node);
    return event?.details.length > 0 && h('details', {class: 'output', open: failures.length <= 3},
      h('summary', {}, event.text), h('pre', {}, event.details.join('\n')));
  }),
});

/** Lists all incidents, or shows the one in the route. */
export function incidents({state}) {
  const [, id] = state.route;
  return id
    ? loaded({
      key: id, revision: state.status, from: '/incidents/' + encodeURIComponent(id),
      draw: ({timeline, incidents: [incident]}) => [incidentReport(incident, state), h(Timeline, {timeline, eventsFirst: true})],
    })
    : loaded({
      key: 'incidents', revision: state.status, from: '/timeline', draw: all => [warnings(all.warnings), all.incidents.length === 0
        ? h('p', {class: all.warnings.length > 0 ? 'problem' : 'problem ok'}, h('b', {}, t('noIncidents')))
        : h('ul', {class: 'incidents'}, all.incidents.map(incident =>
          h('li', {}, h('a', {href: path('incidents', incident.id)},
            h('time', {}, dateTime(incident.fromMs)),
            h('b', {}, incident.summary),
            h('small', {}, outageSummary(incident))))))],
    });
}

const time = ms => new Date(ms).toLocaleTimeString(undefined, {hour12: false});

/** Counts the services that were down, and those whose state was unknown. */
function outageSummary({outages, unknown}) {
  const count = (message, list) => list.length > 0 && t(message, new Set(list.map(each => each.service)).size);
  return ([...outages, ...unknown].some(each => !each.to) ? t('ongoing') + ': ' : '')
    + ([count('servicesDown', outages), count('servicesUnknown', unknown)].filter(Boolean).join('; ') || t('noDowntime'));
}

/** Shows when a service was last confirmed running, when that was noticed to end, and when it ran again. */
function interruption({service, from, to, confirmedMs, noticedMs, endMs}, down, longestMs) {
  const ms = endMs - confirmedMs;
  return h('li', {},
    h('b', {}, service),
    h('span', {class: 'bar'}, h('i', {class: down ? 'minus' : '', style: {flexGrow: ms / longestMs}}),
      h('i', {class: 'rest', style: {flexGrow: 1 - ms / longestMs}})),
    h('span', {}, !down ? t('unknown') : to ? `${seconds(ms)} s` : t('stillDown')),
    h('small', {}, `${from || '–'} → ${to || '–'}`),
    h('small', {class: 'times'}, t('observed', from ? time(confirmedMs) : '–', time(noticedMs), to ? time(endMs) : '–')));
}

/** Describes an incident, its outages and a suggested remedy. */
function incidentReport(incident, state) {
  const longestMs = Math.max(1, ...[...incident.outages, ...incident.unknown].map(each => each.endMs - each.confirmedMs));
  return h('section', {class: 'report'},
    h('h1', {}, incident.summary, h('small', {}, dateTime(incident.fromMs))),
    h('ul', {class: 'outages'}, incident.outages.map(each => interruption(each, true, longestMs)),
      incident.unknown.map(each => interruption(each, false, longestMs))),
    incident.blocker && h('p', {class: 'problem bad'}, incident.blocker),
    incident.longestStep && h('p', {}, h('small', {}, t('longest')), ' ', incident.longestStep),
    incident.remedy && h('p', {}, h('small', {}, t('reduceImpact')), ' ', h('code', {}, incident.remedy), ' ',
      commandButton(state, t('preview'), ...incident.remedy.split(' '))));
}
