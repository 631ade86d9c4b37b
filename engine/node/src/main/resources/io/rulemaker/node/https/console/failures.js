// The failure analysis: a matrix of single failures and the affected services.
import {Component, h} from './preact.module.js';
import {commandButton} from './commands.js';
import {path} from './links.js';
import {get} from './server.js';
import {t} from './messages.js';

/** Limits the number of services to keep rendering fast; the search field finds the others. */
const MAX_COLUMNS = 60;

/**
 * The request in progress, which outlives the page. The analysis can take long, and repeated
 * requests would use up the connections that the browser allows.
 */
let pending = null;

function requestReport(summary) {
  if (pending?.summary !== summary) {
    const own = pending = {summary, report: get('/resilience').finally(() => {
      pending = pending === own ? null : pending;
    })};
  }
  return pending.report;
}

/** The failure report, computed by the cluster after each change. */
export class Failures extends Component {
  componentDidMount() {
    this.load();
  }

  componentDidUpdate() {
    this.load();
  }

  async load() {
    const {state, update} = this.props;
    const summary = JSON.stringify(state.status.survival ?? null);
    if (summary !== this.summary) {
      this.summary = summary;
      try {
        update({report: await requestReport(summary), failed: ''});
      } catch (error) {
        update({failed: error.message});
      }
    }
  }

  render({state}) {
    const {report, filter, failed} = state;
    if (!report) {
      return h('p', {class: failed ? 'problem bad' : 'facts'}, failed || t('simulating'));
    }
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
}

/** Summarizes whether the cluster survives every single failure. */
export const resilienceText = ({verdict, simulatedFailures}) =>
  verdict.reason === '' ? t('survivesAll')
    : verdict.outages > 0 ? t('unsurvivedFailures', verdict.outages, simulatedFailures)
      : t(`survives ${verdict.answer}`, verdict.reason);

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
