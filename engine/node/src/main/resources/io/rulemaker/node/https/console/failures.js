// The failure analysis: a matrix of single failures and the affected services.
import {h} from './preact.module.js';
import {commandButton} from './commands.js';
import {path} from './links.js';
import {Live} from './live.js';
import {get} from './server.js';
import {t, translated} from './messages.js';

/** Limits the number of services to keep rendering fast; the search field finds the others. */
const MAX_COLUMNS = 60;

/** Returns {done, total, report}, and makes the member compute the report if it is outdated. */
export const loadForecast = () => get('/resilience/progress');

/** Shows how much of the failure analysis is complete. */
export const forecastProgress = ({done, total}) => h('label', {class: 'facts progress'},
  total > 0 ? t('analyzed', done, total) : t('simulating'), h('progress', total > 0 ? {value: done, max: total} : {}));

/** The failure report for the current state. An outdated one is never shown. */
export const failures = ({state}) => h(Live, {
  key: 'failures', revision: state.status, load: loadForecast, isPartial: ({report}) => !report,
  draw: (forecast, error) => error ? h('p', {class: 'problem bad'}, error)
    : forecast?.report ? matrix(forecast.report, state.filter) : forecastProgress(forecast ?? {}),
});

function matrix(report, filter) {
  const services = [...new Set(report.forecasts.flatMap(affectedServices))].sort()
    .filter(name => name.toLowerCase().includes(filter.toLowerCase()));
  return [
    h('p', {class: `problem ${{yes: 'ok', no: 'bad'}[report.verdict.answer] ?? ''}`},
      h('b', {}, resilienceText(report))),
    h('p', {class: 'legend facts'}, ['stop', 'gone', 'again', 'less', 'twice'].map(kind =>
      h('span', {}, h('i', {class: `mark ${kind}`}, marks[kind]), t(`is ${kind}`)))),
    h('div', {class: 'map'}, h('table', {},
      h('thead', {}, h('tr', {}, h('td', {}), services.slice(0, MAX_COLUMNS).map(name =>
        h('th', {scope: 'col', key: name}, h('span', {}, name))))),
      h('tbody', {}, report.forecasts.filter(each => affectedServices(each).length > 0 || each.remedy)
        .map(forecast => h('tr', {key: forecast.failure},
          h('th', {scope: 'row'}, h('a', {href: path('failure', forecast.failure)}, forecast.failure,
            forecast.remedy && h('small', {class: 'mend'}, t('remedyAvailable')))),
          services.slice(0, MAX_COLUMNS).map(name => h('td', {key: name}, cell(forecast, name)))))))),
    report.idle.length > 0 && h('p', {class: 'facts'}, t('idle', report.idle.join(', '))),
  ];
}

/** Summarizes whether the cluster survives every single failure. */
export const resilienceText = ({verdict, simulatedFailures}) =>
  verdict.reason === '' ? t('survivesAll')
    : verdict.outages > 0 ? t('unsurvivedFailures', verdict.outages, simulatedFailures)
      : t(`survives ${verdict.answer}`, translated(verdict.reason));

const affectedServices = each =>
  [...each.stopped, ...Object.keys(each.downtimeSeconds), ...each.degraded, ...each.multipleActive];

const marks = {stop: '×', gone: 's', again: '↻', less: '−', twice: '2'};

/** Renders the most severe impact of a failure on a service. */
function cell(forecast, name) {
  const kind = forecast.stopped.includes(name) ? 'stop'
    : forecast.multipleActive.includes(name) ? 'twice'
      : forecast.restarted.includes(name) ? 'again'
        : name in forecast.downtimeSeconds ? 'gone'
          : forecast.degraded.includes(name) ? 'less' : null;
  return kind && h('a', {
    class: `mark ${kind}`, href: path('failure', forecast.failure), title: `${name}: ${t(`is ${kind}`)}`,
  }, name in forecast.downtimeSeconds && kind !== 'twice' ? forecast.downtimeSeconds[name] : marks[kind]);
}

/** Describes the impact of a failure, and the command that reduces it. */
export function impact(forecast, state) {
  const downtimes = Object.entries(forecast.downtimeSeconds).map(([name, seconds]) => `${name} (${seconds} s)`);
  const harmless = affectedServices(forecast).length === 0;
  return [
    harmless && h('p', {}, t('nothingMoves')),
    h('dl', {}, [
      ['is stop', forecast.stopped], ['is twice', forecast.multipleActive], ['is gone', downtimes],
      ['is again', forecast.restarted], ['is less', forecast.degraded],
      ['is unfenceable', forecast.unfenceable],
    ].filter(([, names]) => names.length > 0)
      .map(([word, names]) => [h('dt', {}, t(word)), h('dd', {}, names.join(', '))])),
    forecast.causes.map(cause => h('p', {}, h('b', {}, cause.subject), ' ', cause.because)),
    !forecast.remedy && forecast.advice && h('p', {}, t('recommendation'), ' ', forecast.advice),
    forecast.remedy && h('p', {}, t('reduceImpact'), ' ', h('code', {}, forecast.remedy)),
    forecast.remedy && h('nav', {}, commandButton(state, t('preview'), ...forecast.remedy.split(' '))),
  ];
}
