// What the cluster survives: a map of every loss and every service.
import {Component, h} from './preact.module.js';
import {path} from './links.js';
import {get} from './server.js';
import {t} from './words.js';

/** Browsers draw so many columns at once with ease; the field above finds the others. */
const MOST_COLUMNS = 60;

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
    const found = JSON.stringify(state.status.survival);
    if (found !== this.found) {
      this.found = found;
      try {
        update({report: await get('/resilience'), failed: ''});
      } catch (error) {
        update({failed: error.message});
      }
    }
  }

  render({state}) {
    const {report, filter, failed} = state;
    if (!report) {
      return h('p', {class: failed ? 'trouble bad' : 'facts'}, failed || t('thinking'));
    }
    const services = [...new Set(report.forecasts.flatMap(hurt))].sort()
      .filter(name => name.toLowerCase().includes(filter.toLowerCase()));
    return [
      h('p', {class: `trouble ${report.exceptions > 0 ? 'bad' : 'ok'}`},
        h('b', {}, survives(report))),
      h('p', {class: 'legend facts'}, ['stop', 'gone', 'again', 'less', 'twice'].map(kind =>
        h('span', {}, h('i', {class: `mark ${kind}`}, marks[kind]), t(`is ${kind}`)))),
      h('div', {class: 'map'}, h('table', {},
        h('thead', {}, h('tr', {}, h('td', {}), services.slice(0, MOST_COLUMNS).map(name =>
          h('th', {scope: 'col', key: name}, h('span', {}, name))))),
        h('tbody', {}, report.forecasts.filter(each => hurt(each).length > 0 || each.remedy)
          .map(forecast => h('tr', {key: forecast.loss},
            h('th', {scope: 'row'}, h('a', {href: path('loss', forecast.loss)}, forecast.loss,
              forecast.remedy && h('small', {class: 'mend'}, t('mendable')))),
            services.slice(0, MOST_COLUMNS).map(name => h('td', {key: name}, field(forecast, name)))))))),
      report.idle.length > 0 && h('p', {class: 'facts'}, t('idle', report.idle.join(', '))),
    ];
  }
}

/** Whether the cluster survives any single loss, in a sentence. */
export const survives = ({exceptions, losses}) =>
  exceptions > 0 ? t('doHarm', exceptions, losses) : t('survivesAll');

const hurt = each =>
  [...each.stops, ...Object.keys(each.away), ...each.degraded, ...each.twice];

const marks = {stop: '×', gone: 's', again: '↻', less: '−', twice: '2'};

/** What a loss does to a service, the worst first. */
function field(forecast, name) {
  const kind = forecast.stops.includes(name) ? 'stop'
    : forecast.twice.includes(name) ? 'twice'
      : forecast.restarted.includes(name) ? 'again'
        : name in forecast.away ? 'gone'
          : forecast.degraded.includes(name) ? 'less' : null;
  return kind && h('a', {
    class: `mark ${kind}`, href: path('loss', forecast.loss), title: `${name}: ${t(`is ${kind}`)}`,
  }, name in forecast.away && kind !== 'twice' ? forecast.away[name] : marks[kind]);
}

/** What follows from a loss, and the command after which it does less harm. */
export function story(forecast, user) {
  const away = Object.entries(forecast.away).map(([name, seconds]) => `${name} (${seconds} s)`);
  const harmless = hurt(forecast).length === 0;
  return [
    harmless && h('p', {}, t('nothingMoves')),
    h('dl', {}, [
      ['is stop', forecast.stops], ['is twice', forecast.twice], ['is gone', away],
      ['is again', forecast.restarted], ['is less', forecast.degraded],
      ['is unfenceable', forecast.unfenceable],
    ].filter(([, names]) => names.length > 0)
      .map(([word, names]) => [h('dt', {}, t(word)), h('dd', {}, names.join(', '))])),
    !forecast.remedy && forecast.advice && h('p', {}, t('helps'), ' ', forecast.advice),
    forecast.remedy && h('p', {}, t('lessHarm'), ' ', h('code', {}, forecast.remedy)),
    forecast.remedy && user.role === 'operator' && h('nav', {},
      h('a', {class: 'button main', href: path('do', ...forecast.remedy.split(' '))}, t('look'))),
  ];
}
